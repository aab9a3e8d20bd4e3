using Growr.Actors.Tenancy;

namespace Growr.Features.Ledgers;

/// <summary>Your own ledger of each project: what you have confirmed, and what only the lender has stated.</summary>
/// <param name="Network">True to include your investments on other nodes.</param>
[Named("ledgers"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record ListLedgers(bool Network = false) : ListQuery<Page<InvestorLedger>>
{
    protected override async Task<Page<InvestorLedger>> RunAsync(Call call) => this.PageOf(
        await InvestorLedger.OfAsync(call, Network), "ledger/", one => one.RemoteId ?? one.ProjectKey.Value);
}
