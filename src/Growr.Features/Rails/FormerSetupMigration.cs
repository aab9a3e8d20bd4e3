using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails;

/// <summary>Remembers which paybill still reports to the node after it was disconnected.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0074_FormerSetups")]
internal sealed class FormerSetupMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<string>("FormerSetup", "rails", nullable: true);
}
