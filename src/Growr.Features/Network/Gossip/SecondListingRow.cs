using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Gossip;

/// <summary>The manifest of an organization from a node other than the one at which it is followed.</summary>
internal sealed class SecondListingRow
{
    public required string Did { get; init; }
    public required string NodeDid { get; init; }
    public required string Manifest { get; init; }
}

[DbContext(typeof(AccountsDb))]
[Migration("0187_SecondListings")]
internal sealed class SecondListingMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("network_second_listings", columns: table => new
        {
            Did = table.Column<string>(),
            NodeDid = table.Column<string>(),
            Manifest = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_network_second_listings", row => new { row.Did, row.NodeDid }));
}
