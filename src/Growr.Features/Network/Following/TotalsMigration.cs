using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Following;

/// <summary>What spares a fund's node from reading all loans of a book.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0190_FollowedTotals")]
internal sealed class TotalsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("Totals", "followed_books", nullable: true);
        migrationBuilder.AddColumn<bool>("IsNearlyFull", "followed_books", defaultValue: false);
        migrationBuilder.AddColumn<string>("Position", "followed_loans", defaultValue: "");
        migrationBuilder.CreateIndex("IX_followed_loans_Place_Position", "followed_loans", ["Place", "Position"]);
    }
}
