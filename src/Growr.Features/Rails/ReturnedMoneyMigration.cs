using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails;

/// <summary>Each report looks for the few arrivals that went back.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0157_ReturnedMoney")]
internal sealed class ReturnedMoneyMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.CreateIndex(
        "IX_rail_items_TenantId_Moved_Provider", "rail_items", ["TenantId", "Moved", "Provider"]);
}
