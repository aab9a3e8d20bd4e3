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
        var paid = sighted.News.Where(one => one is { IsOut: false, IsGone: false, Confirmations: > 0 })
            .ToLookup(one => one.Place, one => one.At < node.Now ? one.At : node.Now);
        foreach (var gift in paid.Count == 0 ? [] : await store.DoAsync(db => NotePaidAsync(db, wallet.Tenant, paid)))
            if (await places.FirstAsync(wallet.Tenant, wallet.Kind.Name, gift.Hash) is null)
                await places.KeepAsync(wallet.Tenant, wallet.Kind, PlaceOf(wallet, gift));
        await store.DoAsync(db => ForgetUnpaidAsync(db, wallet));
    }

    /// <returns>Those that do not count yet. A wallet reports each payment with many polls.</returns>
    private static async Task<List<GiftRow>> NotePaidAsync(
        AccountsDb db, TenantId tenant, ILookup<string, DateTimeOffset?> paid)
    {
        var hashes = paid.Select(one => one.Key).ToList();
        var gifts = await db.Gifts.Where(row =>
            row.TenantId == tenant.Value && row.FundingKey == null && hashes.Contains(row.Hash)).ToListAsync();
        foreach (var gift in gifts) (gift.PaidAt, gift.Asker) = (gift.PaidAt ?? paid[gift.Hash].First(), null);
        return gifts;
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
