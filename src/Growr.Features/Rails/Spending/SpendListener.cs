using Growr.Actors.Rails;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>Stores the money that a watcher has seen leaving, before its cursor moves.</summary>
internal sealed class SpendListener(Wallets wallets, SpendingStore rows, SpendingHolds holds, PayoutJob job)
    : ISightingListener
{
    public async Task HearAsync(Wallet wallet, Sighted sighted, CancellationToken stop)
    {
        var rail = new SpendingRail(wallet.Tenant, wallet.Kind);
        var fees = sighted.News.Where(seen => seen is { IsOut: false, IsUnsure: false, FeeSat: > 0 })
            .Select(seen => seen with { Proof = seen.Proof + Sighting.OnlyFee, Place = "", Units = "0" });
        if (sighted.News.Where(seen => seen.IsOut).Concat(fees).ToList() is [_, ..] spends
            && await rows.NoteAsync(rail, spends))
            job.Wake(rail);
        if (sighted is { HasMore: false, HasUnreadSpends: false } && await holds.NoteReadAsync(wallet, sighted))
            job.Wake(rail);
    }

    public async Task HearOfReversalAsync(TenantId tenant, string reference)
    {
        if (SameMoney.TransactionOf(Reference.Canonical(reference)) is not { } hash)
            return;
        foreach (var provider in await rows.ReopenAsync(tenant, hash))
            if (wallets.Named(provider) is { } kind)
                job.Wake(new SpendingRail(tenant, kind));
    }
}
