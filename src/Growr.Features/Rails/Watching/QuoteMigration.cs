using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails.Watching;

/// <summary>When a payment was mined, which coins it spends, and how much of a quote it has used.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0061_Quotes")]
internal sealed class QuoteMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<long>("MinedAt", "wallet_sightings", nullable: true);
        migrationBuilder.AddColumn<string>("Inputs", "wallet_sightings", nullable: true);
        migrationBuilder.AddColumn<string>("Quote", "wallet_sightings", nullable: true);
        migrationBuilder.AddColumn<string>("QuotedUnits", "wallet_sightings", nullable: true);
        migrationBuilder.CreateIndex("IX_wallet_sightings_TenantId_Quote", "wallet_sightings", ["TenantId", "Quote"]);
    }
}
