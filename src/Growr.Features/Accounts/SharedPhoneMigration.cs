using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts;

/// <summary>A phone number can open accounts in several organizations.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0107_SharedPhones")]
internal sealed class SharedPhoneMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("SharedHash", "users", nullable: true);
        migrationBuilder.CreateIndex("IX_users_SharedHash", "users", "SharedHash");
    }
}
