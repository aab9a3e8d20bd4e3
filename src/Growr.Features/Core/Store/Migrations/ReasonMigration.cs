using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Why a user is blocked or was let in again, and what an investor says of himself.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0009_Reason")]
internal sealed class ReasonMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<byte[]>("StatusReason", "users", nullable: true);
        migrationBuilder.AddColumn<byte[]>("InvestorProfile", "users", nullable: true);
    }
}
