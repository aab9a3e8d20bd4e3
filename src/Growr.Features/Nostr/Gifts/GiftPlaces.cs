using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr.Gifts;

/// <summary>
/// The invoice of a gift is watched without a purpose, which needs no event. It gets its purpose when the wallet
/// reports the payment, before that is stored. Invoices that were never paid leave nothing behind.
/// </summary>
internal sealed class GiftPlaces(GrowrNode node, AccountsStore store, PayPlaces places) : ISightingListener
{
    /// <returns>False if the wallet has given this invoice before, perhaps for a repayment.</returns>
    public Task<bool> WatchAsync(Wallet wallet, GiftRow gift) => store.DoAsync(async db =>
    {
        if (await db.Places.FindAsync(gift.Hash, wallet.Kind.Name, gift.TenantId) is not null) return false;
        var line = await db.ChangePlacesAsync(wallet.Tenant, wallet.Kind, wallet.Number, node.Now);
        var place = db.AddPlace(line, gift.Hash);
        (place.Wallet, place.Until) = (wallet.Number, gift.ExpiresAt);
        db.Gifts.Add(gift);
        return true;
    });

    public async Task HearAsync(Wallet wallet, Sighted sighted, CancellationToken stop)
    {
        if (wallet.Kind.Rail != PaymentRail.Lightning) return;
        foreach (var paid in sighted.News.Where(one => one is { IsOut: false, IsGone: false, Confirmations: > 0 }))
            if (await store.DoAsync(db => NotePaidAsync(db, wallet.Tenant, paid)) is { } gift)
                await places.KeepAsync(wallet.Tenant, wallet.Kind, PlaceOf(wallet, gift));
        await store.DoAsync(db => ForgetUnpaidAsync(db, wallet));
    }

    private async Task<GiftRow?> NotePaidAsync(AccountsDb db, TenantId tenant, Sighting paid)
    {
        var gift = await db.Gifts.FindAsync(tenant.Value, paid.Place);
        if (gift is { PaidAt: null }) (gift.PaidAt, gift.Asker) = (paid.At < node.Now ? paid.At : node.Now, null);
        return gift;
    }

    private GivenPlace PlaceOf(Wallet wallet, GiftRow gift) => new(
        places.CodeOf(wallet.Tenant, $"gift {gift.Hash}"), wallet.Kind.Name,
        PlacePurpose.OfZap(new(gift.ProjectKey), gift.SourceId), gift.Hash, TokenAmount.Bitcoin, gift.AskedAt,
        gift.ExpiresAt)
    {
        Wallet = gift.Wallet,
        Units = $"{gift.Sat}",
        Invoice = gift.Invoice,
        ExpiresAt = gift.ExpiresAt,
    };

    // By how far each wallet was read, not by the clock: it may have been away for days.
    private static async Task<bool> ForgetUnpaidAsync(AccountsDb db, Wallet wallet)
    {
        foreach (var line in await db.WalletsOf(wallet.Tenant, wallet.Kind.Name).AsNoTracking().ToListAsync())
        {
            var before = line.ReadUntil.AddDays(-1);
            var ended = db.Gifts.Where(row => row.TenantId == line.TenantId && row.PaidAt == null
                && row.Wallet == line.Number && row.ExpiresAt <= before);
            if (!await ended.AnyAsync()) continue;
            db.AtStoring(() => db.Places.Where(row => row.TenantId == line.TenantId && row.Provider == line.Provider
                && ended.Select(gift => gift.Hash).Contains(row.Place)).ExecuteDeleteAsync());
            db.AtStoring(() => ended.ExecuteDeleteAsync());
        }
        return true;
    }
}
