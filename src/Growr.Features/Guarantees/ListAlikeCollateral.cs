using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// The pairs of pledged items from before release 2.0.0 that may be one thing, because one's number contains the
/// other's. A pair stays until one of them is no longer pledged, or `confirmItemsDiffer` is sent.
/// </summary>
[Named("alikeCollateral"), Needs(Act.MoveLoans)]
internal sealed record ListAlikeCollateral : Query<IReadOnlyList<AlikeItems>>
{
    protected override async Task<IReadOnlyList<AlikeItems>> RunAsync(Call call)
    {
        var pairs = new List<AlikeItems>();
        foreach (var pair in await call.Get<AlikeCollateral>().PairsAsync(call.OwnTenant))
            if (await PledgedAsync(call, pair.First) is { } first && await PledgedAsync(call, pair.Second) is { } other)
                pairs.Add(new(first, other));
        return pairs;
    }

    private static async Task<CollateralShown?> PledgedAsync(Call call, LoanItem item)
    {
        var loan = await call.LoanAsync(item.Loan);
        return item.In(loan)?.Status == CollateralStatus.Pledged
            ? (await CollateralShown.OfAsync(call, loan)).Find(shown => shown.Item.Number == item.Number)
            : null;
    }
}

/// <summary>Two pledged items that may be one thing.</summary>
/// <param name="Item">The item with the longer number.</param>
/// <param name="Other">The item whose number is a part of that.</param>
internal sealed record AlikeItems(CollateralShown Item, CollateralShown Other);
