using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails.Balances;

/// <summary>What mobile money has moved, and which Lightning payments are listed twice or have come back.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0083_ListedMoney")]
internal sealed class ListedMoneyMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("Fees", "wallet_balances", defaultValue: "0");
        migrationBuilder.AddColumn<bool>("HasPayoutsBack", "wallet_balances", defaultValue: false);
        migrationBuilder.AddColumn<int>("Origin", "wallet_spends", defaultValue: 0);
        migrationBuilder.AddColumn<string>("CopyOf", "wallet_spends", nullable: true);
        migrationBuilder.CreateIndex("IX_wallet_spends_TenantId_CopyOf", "wallet_spends", ["TenantId", "CopyOf"]);
        migrationBuilder.AddColumn<string>("Provider", "rail_items", nullable: true);
        migrationBuilder.AddColumn<long>("Moved", "rail_items", defaultValue: 0L);
        migrationBuilder.AddColumn<long>("UnderWay", "rail_items", defaultValue: 0L);
    }
}
