using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rates;

/// <summary>Exchange rates that admins enter.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0055_ExchangeRates")]
internal sealed class RateMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("exchange_rates", columns: table => new
        {
            TenantId = table.Column<string>(),
            Token = table.Column<string>(),
            CurrencyCode = table.Column<string>(),
            Value = table.Column<string>(nullable: true),
            SetAt = table.Column<long>(),
            ProposedValue = table.Column<string>(nullable: true),
            ProposedBy = table.Column<string>(nullable: true),
            ProposedAt = table.Column<long>(),
            Version = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_exchange_rates", row => new { row.TenantId, row.Token, row.CurrencyCode }));
}
