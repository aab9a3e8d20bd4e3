using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails.Paying;

/// <summary>What payers see of watched rails: links for repayments, quotes, and how far their money has come.</summary>
internal sealed class PayingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<PayLinks>().Service<FundingProgresses>().Service<IPaymentsUnderWay, FundingProgresses>()
        .Travels(Fate.GoesBack, "pay_links")
        .Table<PayLinkRow>("pay_links", TableOwner.Organization, table =>
        {
            table.HasKey(row => row.Code);
            table.Property(row => row.Quotes).IsConcurrencyToken();
        });
}

/// <summary>A link for one repayment. Money is booked by its place, so nothing is lost with this row.</summary>
internal sealed class PayLinkRow
{
    public required string Code { get; init; }
    public required string TenantId { get; init; }
    public required string LoanKey { get; init; }
    public required long MinorUnits { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>The codes of the places that it showed last, with spaces between them.</summary>
    public string Quotes { get; set; } = "";

    /// <summary>All addresses and hashes of invoices that it has shown, in the same form.</summary>
    public string Places { get; set; } = "";
}

[DbContext(typeof(AccountsDb))]
[Migration("0059_PayLinks")]
internal sealed class PayLinksMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("pay_links", columns: table => new
        {
            Code = table.Column<string>(),
            TenantId = table.Column<string>(),
            LoanKey = table.Column<string>(),
            MinorUnits = table.Column<long>(),
            At = table.Column<long>(),
            Quotes = table.Column<string>(),
            Places = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_pay_links", row => row.Code));
}
