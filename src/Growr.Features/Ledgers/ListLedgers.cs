using Growr.Actors.Tenancy;

namespace Growr.Features.Ledgers;

/// <summary>Your own ledger of each project: what you have confirmed, and what only the lender has stated.</summary>
/// <param name="Network">True to include your investments on other nodes.</param>
[Named("ledgers"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record ListLedgers(bool Network = false) : ListQuery<Page<InvestorLedger>>
{
    /// <summary>For the pages about one lender of another node.</summary>
    internal string? OrganizationDid { get; init; }

    protected override async Task<Page<InvestorLedger>> RunAsync(Call call) => this.PageOf(
        await InvestorLedger.OfAsync(call, Network, OrganizationDid), "ledger/",
        ledger => ledger.RemoteId ?? ledger.ProjectKey.Value,
        ledger => ledger with { WarningHistory = call.Get<WarningPost>().HistoryOf(ledger) });
}
