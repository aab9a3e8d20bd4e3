using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Money that is held for others, oldest first. Its account in the ledger also has the rests of `undividedTransfers`.
/// </summary>
/// <param name="Key">Only that of the entry with this key.</param>
[Named("heldMoney"), Needs(Act.MoveLoans), Costly]
internal sealed record ListHeldMoney(string? Key = null) : ListQuery<Page<HeldMoney>>
{
    protected override async Task<Page<HeldMoney>> RunAsync(Call call) => this.PageOf(
        HeldMoney.In(await CashBook.OfAsync(call.Node, call.FloatOf(null)))
            .Where(held => Key is null || held.Entry.Key == Key)
            .Select(held => held with { Entry = call.Opened(held.Entry) }),
        "held/", held => $"{held.Entry.Facts.On:O}/{held.Entry.Key}");
}
