using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Gossip;

/// <summary>A node remembers a lender's hosts, and sets aside what former ones may have signed.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0290_Hosts")]
internal sealed class HostsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("Hosts", "network_organizations", nullable: true);
        migrationBuilder.AddColumn<bool>("IsHostUnchecked", "network_organizations", defaultValue: false);
        migrationBuilder.AddColumn<bool>("IsHostDisputed", "network_organizations", defaultValue: false);
        migrationBuilder.AddColumn<long>("MonthsFrom", "network_organizations", nullable: true);
        migrationBuilder.AddColumn<bool>("IsSetAside", "network_conflicts", defaultValue: false);
        migrationBuilder.AddColumn<bool>("IsToldOfOtherHost", "remote_lenders", defaultValue: false);
        migrationBuilder.AddColumn<long>("ToldOfChangeAt", "remote_lenders", nullable: true);
    }
}
