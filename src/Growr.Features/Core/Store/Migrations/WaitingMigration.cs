using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Which cash repayment of a loan waits for its code.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0025_Waiting")]
internal sealed class WaitingMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<string>("Waiting", "locks", nullable: true);
}
