using Growr.Actors.Funding;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Growr.Features.Relays;

namespace Growr.Features.Nostr.Gifts;

/// <summary>Once a zap counts, signs its public receipt and the private message to the giver.</summary>
// The receipt goes to at most five of the public relays that the zap request names. The message is always in English.
internal sealed class GiftReceipts(
    GrowrNode node, AccountsStore store, ProjectIdentities identities, RelayDialer relays, Courier courier)
    : ICapitalListener
{
    public async Task HearAsync(BookedCapital capital, CancellationToken stop)
    {
        if (capital.Entry.Row.Kind == FundingKind.Donation && await store.DoAsync(db => StoreAsync(db, capital)))
            courier.Wake(new(capital.Tenant, IsForGivers: true));
    }

    private async Task<bool> StoreAsync(AccountsDb db, BookedCapital capital)
    {
        var (tenant, project, entry) = (capital.Tenant, capital.ProjectKey, capital.Entry);
        var gift = await db.Gifts.FindAsync(tenant.Value, capital.Place);
        if (gift is null || gift.ProjectKey != project.Value || gift.FundingKey == entry.Row.Key.Value) return false;
        var (isFirst, paidAt) = (gift.FundingKey is null, gift.PaidAt ?? capital.At);
        (gift.FundingKey, gift.PaidAt, gift.Asker) = (entry.Row.Key.Value, paidAt, null);
        if (gift.Request is null) return false;
        var zap = ZapRequest.Stored(gift.Request);
        if (isFirst) Send(zap.Receipt(identities.ZapKeyOf(tenant, project), gift.Invoice, paidAt));
        if (!zap.IsAnonymous)
            Send(PrivateMessage.Wrap(
                identities.KeyOf(tenant, project), zap.Event.Author, entry.RecordedAt.ToUnixTimeSeconds(),
                $"Thank you for your gift of {gift.Sat} sat. This is your signed receipt:\n\n{entry.Receipt}"));
        return true;

        void Send(NostrEvent one) => db.Add(EventRow.Of(tenant, project, one, node.Now, relays.Usable(zap.Relays)));
    }
}
