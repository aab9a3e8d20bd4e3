using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails.Spending;

/// <summary>Payouts from wallets, and the money that has left them.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0045_Spending")]
internal sealed class SpendingMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("wallet_payouts", columns: table => new
        {
            TenantId = table.Column<string>(),
            Key = table.Column<string>(),
            Provider = table.Column<string>(),
            Debt = table.Column<string>(),
            Target = table.Column<string>(),
            At = table.Column<long>(),
            Marks = table.Column<string>(),
            IsListed = table.Column<bool>(),
            ChangedAt = table.Column<long>(),
            Why = table.Column<string>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_wallet_payouts", row => new { row.TenantId, row.Key }));
        migrationBuilder.CreateTable("wallet_spends", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provider = table.Column<string>(),
            Proof = table.Column<string>(),
            At = table.Column<long>(),
            Target = table.Column<string>(),
            Token = table.Column<string>(),
            Units = table.Column<string>(),
            Digits = table.Column<int>(),
            Inputs = table.Column<string>(),
            FeeSat = table.Column<long>(),
            Confirmations = table.Column<int>(),
            IsGone = table.Column<bool>(),
            ChangedAt = table.Column<long>(),
            IsNew = table.Column<bool>(),
            State = table.Column<int>(),
            PayoutKey = table.Column<string>(nullable: true),
            DismissedBy = table.Column<string>(nullable: true),
            Fee = table.Column<string>(nullable: true),
            Version = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_wallet_spends", row => new { row.TenantId, row.Provider, row.Proof }));
    }
}
