using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Watching;

/// <summary>Rows of other nodes' books, with their proofs.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0020_Watching")]
internal sealed class WatchingMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("watched_readings", columns: table => new
        {
            Did = table.Column<string>(),
            NodeDid = table.Column<string>(),
            ProjectsBook = table.Column<string>(nullable: true),
            ProjectsLength = table.Column<long>(),
            LoansBook = table.Column<string>(nullable: true),
            LoansLength = table.Column<long>(),
            Stamp = table.Column<string>(nullable: true),
            SizeBytes = table.Column<long>(),
            CopiedBytes = table.Column<long>(),
            SeenAt = table.Column<long>(nullable: true),
            Refused = table.Column<string>(nullable: true),
            RefusedAt = table.Column<long>(nullable: true),
            HasReplacedBook = table.Column<bool>(),
            HasRestated = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_watched_readings", row => row.Did));
        migrationBuilder.CreateTable("watched_rows", columns: table => new
        {
            Did = table.Column<string>(),
            Json = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_watched_rows", row => row.Did));
        migrationBuilder.CreateTable("watched_proofs", columns: table => new
        {
            Did = table.Column<string>(),
            Prefix = table.Column<string>(),
            After = table.Column<string>(),
            Json = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_watched_proofs", row => new { row.Did, row.Prefix, row.After }));
    }
}
