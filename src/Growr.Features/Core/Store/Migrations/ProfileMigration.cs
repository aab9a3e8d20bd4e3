using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>What is said of a user changes by versions; a user is restricted, and erased.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0007_Profile")]
internal sealed class ProfileMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<long>("ProfileVersion", "users", defaultValue: 1L);
        migrationBuilder.AddColumn<bool>("IsRestricted", "users", defaultValue: false);
        migrationBuilder.AddColumn<long>("ErasedAt", "users", nullable: true);
    }
}
