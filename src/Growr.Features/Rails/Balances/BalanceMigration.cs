using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails.Balances;

/// <summary>The balances of wallets, and their differences.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0069_Balances")]
internal sealed class BalanceMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("wallet_balances", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provider = table.Column<string>(),
            Token = table.Column<string>(),
            Digits = table.Column<int>(),
            Basis = table.Column<string>(),
            ReadAt = table.Column<long>(),
            Balance = table.Column<string>(),
            Least = table.Column<string>(),
            Most = table.Column<string>(),
            Rounding = table.Column<string>(),
            Shortfall = table.Column<string>(),
            Surplus = table.Column<string>(),
            IsInDoubt = table.Column<bool>(),
            Revision = table.Column<int>(),
            Version = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_wallet_balances", row => new { row.TenantId, row.Provider, row.Token }));
}
