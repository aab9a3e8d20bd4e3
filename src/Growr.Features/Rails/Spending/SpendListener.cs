using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>Stores the money that a watcher has seen leaving, before its cursor moves.</summary>
internal sealed class SpendListener(SpendingStore rows, SpendingHolds holds, PayoutWorker worker) : ISightingListener
{
    /// <summary>Ends the proof of a spend that is only the fee for money that came in.</summary>
    public const string ReceivingFee = ":fee";

    public async Task HearAsync(Wallet wallet, Sighted sighted, CancellationToken stop)
    {
        var rail = new SpendingRail(wallet.Tenant, wallet.Kind);
        var fees = sighted.News.Where(seen => seen is { IsOut: false, IsUnsure: false, FeeSat: > 0 })
            .Select(seen => seen with { Proof = seen.Proof + ReceivingFee, Place = "", Units = "0" });
        if (sighted.News.Where(seen => seen.IsOut).Concat(fees).ToList() is [_, ..] spends)
        {
            await rows.NoteAsync(rail, spends);
            worker.Wake(rail);
        }
        if (sighted is { HasMore: false, HasUnreadSpends: false })
            await holds.NoteReadAsync(wallet);
    }
}
