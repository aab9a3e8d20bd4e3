using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Accounts elsewhere.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0005_Social")]
internal sealed class SocialMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("social_accounts",
            columns: table => new { Hash = table.Column<string>(), UserId = table.Column<string>() },
            constraints: table => table.PrimaryKey("PK_social_accounts", row => row.Hash));
        migrationBuilder.CreateIndex("IX_social_accounts_UserId", "social_accounts", "UserId");
    }
}
