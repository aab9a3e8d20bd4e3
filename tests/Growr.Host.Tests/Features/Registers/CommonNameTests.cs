using Growr.Actors.Common;
using Growr.Features.Loans;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Support;
using Growr.Node.Lists;

namespace Growr.Host.Tests.Features.Registers;

[Collection(nameof(LedgerHouse))]
public sealed class CommonNameTests(LedgerHouse house)
{
    [Fact, Slow]
    public async Task The_pages_of_a_search_have_each_match_once_in_every_order()
    {
        var lender = await house.FoundAsync();
        var namesakes = new List<LoanKey>();
        foreach (var name in (string[])["Tiego Ouma", "Ann Otieno", "Tiego Kamau", "Ben Otieno", "Cleo Otieno",
            "Tiego Rono", "Dan Otieno", "Tiego Said", "Tiego Wafula"])
        {
            var loan = await lender.LendAsync(await lender.BorrowerAsync(name));
            if (name.StartsWith("Tiego", StringComparison.Ordinal)) namesakes.Add(loan);
        }
        var amount = (await lender.LoanAsync(namesakes[0])).ContractAmount;

        foreach (var order in Enum.GetValues<LoanOrder>())
            foreach (var isDown in (bool[])[false, true])
            {
                var list = new ListLoans(OrderBy: order, Descending: isDown);
                var all = await AllAsync(lender, list);
                // All loans have this amount, so most candidates do not fit.
                foreach (var typed in (string[])["tie", $"tie {amount.MinorUnits / 100}"])
                    Assert.Equal(
                        all.Intersect(namesakes), await AllAsync(lender, list with { Search = typed, First = 2 }));
            }
        Assert.Equal(5, (await lender.AskAsync(new ListLoans(Search: "tie") { First = 2 })).TotalCount);
    }

    private static async Task<List<LoanKey>> AllAsync(Lender lender, ListLoans list)
    {
        var page = await lender.AskAsync(list);
        var rest = page.PageInfo.HasNextPage
            ? await AllAsync(lender, list with { After = page.PageInfo.EndCursor })
            : [];
        return [.. page.Edges.Select(edge => edge.Node.Key), .. rest];
    }
}
