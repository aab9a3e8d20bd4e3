using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Witnessing;

/// <summary>Mirrored books, cosignatures, conflicts, and status lists that a witness keeps.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0021_Witnessing")]
internal sealed class WitnessingMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("network_mirrored_books", columns: table => new
        {
            Organization = table.Column<string>(),
            Key = table.Column<string>(),
            SizeBytes = table.Column<long>(),
            IsKept = table.Column<bool>(),
            IsStopped = table.Column<bool>(),
            SignedLength = table.Column<long>(),
            SignedHash = table.Column<string>(nullable: true),
        }, constraints: table =>
            table.PrimaryKey("PK_network_mirrored_books", row => new { row.Organization, row.Key }));
        migrationBuilder.CreateTable("network_cosignatures", columns: table => new
        {
            Organization = table.Column<string>(),
            Witness = table.Column<string>(),
            Month = table.Column<int>(),
            Text = table.Column<string>(),
            TenantId = table.Column<string>(nullable: true),
        }, constraints: table =>
            table.PrimaryKey("PK_network_cosignatures", row => new { row.Organization, row.Witness, row.Month }));
        migrationBuilder.CreateTable("network_conflicts", columns: table => new
        {
            Organization = table.Column<string>(),
            Book = table.Column<string>(),
            Json = table.Column<string>(),
            FoundAt = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_network_conflicts", row => new { row.Organization, row.Book }));
        migrationBuilder.CreateTable("network_conflict_reports", columns: table => new
        {
            Node = table.Column<string>(),
            Organization = table.Column<string>(),
            Book = table.Column<string>(),
            EndsAt = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_network_conflict_reports", row => new { row.Node, row.Organization, row.Book }));
        migrationBuilder.CreateTable("network_status_lists", columns: table => new
        {
            Issuer = table.Column<string>(),
            Organization = table.Column<string>(),
            Uri = table.Column<string>(),
            Token = table.Column<string>(),
            IssuedAt = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_network_status_lists", row => new { row.Issuer, row.Organization }));
    }
}
