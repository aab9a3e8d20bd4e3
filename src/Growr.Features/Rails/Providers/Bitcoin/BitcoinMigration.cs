using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>What was read from the Bitcoin chain.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0048_Bitcoin")]
internal sealed class BitcoinMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("bitcoin_positions", columns: table => new
        {
            TenantId = table.Column<string>(),
            Follower = table.Column<string>(),
            Trail = table.Column<string>(),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_bitcoin_positions", row => new { row.TenantId, row.Follower }));
        migrationBuilder.CreateTable("bitcoin_transactions", columns: table => new
        {
            TenantId = table.Column<string>(),
            Follower = table.Column<string>(),
            Id = table.Column<string>(),
            Bytes = table.Column<byte[]>(),
            IsOwn = table.Column<bool>(nullable: true),
            At = table.Column<long>(nullable: true),
            Height = table.Column<int>(nullable: true),
            Block = table.Column<string>(nullable: true),
            IsGone = table.Column<bool>(),
            ReportedUntil = table.Column<int>(nullable: true),
            Version = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_bitcoin_transactions", row => new { row.TenantId, row.Follower, row.Id }));
        foreach (var column in (string[])["ReportedUntil", "Version"])
            migrationBuilder.CreateIndex($"IX_bitcoin_transactions_TenantId_Follower_{column}", "bitcoin_transactions",
                ["TenantId", "Follower", column]);
        migrationBuilder.CreateTable("bitcoin_coins", columns: table => new
        {
            TenantId = table.Column<string>(),
            Coin = table.Column<string>(),
            Address = table.Column<string>(),
            Wallet = table.Column<int>(),
            Branch = table.Column<int>(),
            Number = table.Column<int>(),
            Sat = table.Column<long>(),
            Height = table.Column<int>(nullable: true),
            SpentBy = table.Column<string>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_bitcoin_coins", row => new { row.TenantId, row.Coin }));
    }
}
