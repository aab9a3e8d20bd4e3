using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>When a PIN was replaced, and when the code ends that who signs in by phone is sent.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0010_Phone")]
internal sealed class PhoneMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<long>("PinResetAt", "users", nullable: true);
        migrationBuilder.AddColumn<long>("SignInExpiresAt", "users", nullable: true);
    }
}
