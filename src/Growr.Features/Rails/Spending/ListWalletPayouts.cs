using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Payouts and refunds from wallets that are on their way, have failed or need an admin, oldest first. Those of a
/// wallet that was replaced stay here.
/// </summary>
[Named("walletPayouts"), Needs(Act.MoveLoans)]
internal sealed record ListWalletPayouts : ListQuery<CountedPage<SentMoney>>
{
    protected override async Task<CountedPage<SentMoney>> RunAsync(Call call)
    {
        var listed = new List<KnownPayout>();
        foreach (var rail in call.SpendingRails())
            listed.AddRange((await call.Get<SpendingStore>().PayoutsAsync(rail, row => row.IsListed))
                .Where(one => one.View.IsListed()));
        var page = this.PageOf(listed, "spending/", one => $"{one.Row.At.UtcTicks:D20}/{one.Row.Key}");
        var batches = new PayoutBatches(call);
        var edges = await Task.WhenAll(page.Edges.Select(async edge =>
            new Edge<SentMoney>(edge.Cursor, await call.ShowAsync(edge.Node, batches))));
        return new(new Page<SentMoney>([.. edges], page.PageInfo), listed.Count);
    }
}
