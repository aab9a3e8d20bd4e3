using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>The code that shows whose another contact is, apart from those to register and for new secrets.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0012_ContactCode")]
internal sealed class ContactCodeMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("ContactCodeHash", "users", nullable: true);
        migrationBuilder.AddColumn<long>("ContactCodeExpiresAt", "users", nullable: true);
    }
}
