using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>What borrowers say of themselves, and why somebody looked at it.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0011_BorrowerProfile")]
internal sealed class BorrowerProfileMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<byte[]>("Profile", "users", nullable: true);
        migrationBuilder.AddColumn<string>("ConsentVersion", "users", nullable: true);
        migrationBuilder.AddColumn<long>("ConsentAt", "users", nullable: true);
        migrationBuilder.AddColumn<string>("Reason", "audit", nullable: true);
    }
}
