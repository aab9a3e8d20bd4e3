using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>Stores the money that a watcher has seen leaving, before its cursor moves.</summary>
internal sealed class SpendListener(SpendingStore rows, SpendingHolds holds, PayoutWorker worker) : ISightingListener
{
    public async Task HearAsync(Wallet wallet, Sighted sighted, CancellationToken stop)
    {
        var rail = new SpendingRail(wallet.Tenant, wallet.Kind);
        if (sighted.News.Where(seen => seen.IsOut).ToList() is [_, ..] spends)
        {
            await rows.NoteAsync(rail, spends);
            worker.Wake(rail);
        }
        if (sighted is { HasMore: false, HasUnreadSpends: false })
            await holds.NoteReadAsync(wallet);
    }
}
