using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Witnessing;

/// <summary>An operator can accept a lender's new books after a conflict.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0135_NewBooks")]
internal sealed class NewBooksMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<long>("AcceptedAt", "network_organizations", nullable: true);
        migrationBuilder.AddColumn<string>("FormerBooks", "network_organizations", nullable: true);
        migrationBuilder.AddColumn<int>("ConflictVersion", "network_organizations", defaultValue: 0);
        migrationBuilder.AddColumn<long>("AcceptedAt", "network_conflicts", nullable: true);
        migrationBuilder.AddColumn<string>("AcceptedReason", "network_conflicts", nullable: true);
    }
}
