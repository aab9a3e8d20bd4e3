using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Tenancy;

namespace Growr.Features.Ledgers;

/// <summary>How the value of each of your investments has changed in a calendar year. Sandboxes are left out.</summary>
/// <param name="Year">The year, such as 2026.</param>
/// <param name="Network">True to include your investments on other nodes, as they were heard at the year's end.</param>
[Named("ledgerYears"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record ListLedgerYears(int Year, bool Network = false) : ListQuery<Page<InvestmentYear>>
{
    protected override async Task<Page<InvestmentYear>> RunAsync(Call call) => this.PageOf(
        await OfAsync(call, Year, Network), "year/",
        one => one.Investment.RemoteId ?? one.Investment.ProjectKey.Value);

    public static async Task<List<InvestmentYear>> OfAsync(Call call, int year, bool network)
    {
        var all = new List<InvestmentYear>();
        foreach (var one in await InvestorLedger.OfAsync(call, network))
            if (!one.IsSandbox && year is > 1 and <= 9999 && LedgerYear.Of(
                one.Ledger, year, await EarnedAsync(one, year - 1), await EarnedAsync(one, year)) is var figures
                && !figures.IsEmpty())
                all.Add(new(one, figures));
        return all;

        Task<Earned?> EarnedAsync(InvestorLedger one, int until) => one.RemoteId is { } id
            ? call.Get<ILedgersElsewhere>().EarnedAsync(call, id, new(until, 12, 31))
            : call.Get<LocalLedgers>().EarnedAsync(call, one.ProjectKey, new(until, 12, 31));
    }
}

/// <summary>One investment in one calendar year.</summary>
/// <param name="Investment">The investment as it is today.</param>
/// <param name="Figures">Opening value + paid in − received − tax − charges − stated + yield − losses + valuation =
/// closing value.</param>
internal sealed record InvestmentYear(InvestorLedger Investment, LedgerYear Figures);
