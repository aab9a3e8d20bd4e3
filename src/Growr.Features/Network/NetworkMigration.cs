using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network;

/// <summary>The directory of nodes and their organizations.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0019_Network")]
internal sealed class NetworkMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("network_directory",
            columns: table => new
            {
                Network = table.Column<string>(),
                Epoch = table.Column<string>(),
                LastNumber = table.Column<long>(),
                Manifest = table.Column<string>(nullable: true),
                OwnNumber = table.Column<long>(),
            },
            constraints: table => table.PrimaryKey("PK_network_directory", row => row.Network));
        migrationBuilder.CreateTable("network_nodes",
            columns: table => new
            {
                Did = table.Column<string>(),
                Manifest = table.Column<string>(nullable: true),
                Seq = table.Column<long>(nullable: true),
                StoredAt = table.Column<long>(),
                ExpiresAt = table.Column<long>(),
                Web = table.Column<string>(nullable: true),
                IsUnlisted = table.Column<bool>(),
                IsDialable = table.Column<bool>(),
                OrganizationCount = table.Column<int>(),
                Number = table.Column<long>(),
                Choice = table.Column<string>(),
                Trust = table.Column<string>(),
                HasOurMoney = table.Column<bool>(),
                IsWatched = table.Column<bool>(),
                Domain = table.Column<string>(nullable: true),
                DomainCheckedAt = table.Column<long>(nullable: true),
                DomainProvenAt = table.Column<long>(nullable: true),
                SeenAt = table.Column<long>(nullable: true),
                NeighbourSince = table.Column<long>(nullable: true),
                JoinAddress = table.Column<string>(nullable: true),
                ListsUs = table.Column<bool>(nullable: true),
                Cursor = table.Column<string>(nullable: true),
                IsRead = table.Column<bool>(),
                OrganizationsDigest = table.Column<string>(nullable: true),
            },
            constraints: table => table.PrimaryKey("PK_network_nodes", row => row.Did));
        migrationBuilder.CreateIndex("IX_network_nodes_Number", "network_nodes", "Number");
        migrationBuilder.CreateIndex("IX_network_nodes_Trust_ExpiresAt", "network_nodes", ["Trust", "ExpiresAt"]);
        migrationBuilder.CreateTable("network_introductions",
            columns: table => new
            {
                ByDid = table.Column<string>(),
                Did = table.Column<string>(),
                Epoch = table.Column<string>(),
            },
            constraints: table => table.PrimaryKey("PK_network_introductions", row => new { row.ByDid, row.Did }));
        migrationBuilder.CreateTable("network_organizations",
            columns: table => new
            {
                Did = table.Column<string>(),
                NodeDid = table.Column<string>(),
                Manifest = table.Column<string>(),
                IsListed = table.Column<bool>(),
                IsInConflict = table.Column<bool>(),
            },
            constraints: table => table.PrimaryKey("PK_network_organizations", row => row.Did));
        migrationBuilder.CreateIndex("IX_network_organizations_NodeDid", "network_organizations", "NodeDid");
        migrationBuilder.CreateTable("network_listings",
            columns: table => new
            {
                TenantId = table.Column<string>(),
                Did = table.Column<string>(),
                Manifest = table.Column<string>(nullable: true),
            },
            constraints: table => table.PrimaryKey("PK_network_listings", row => row.TenantId));
    }
}
