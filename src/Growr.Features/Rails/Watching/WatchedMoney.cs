using Growr.Actors.Funding;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Watched money as people see it. Callers check who may.</summary>
internal sealed class WatchedMoney(GrowrNode node, Wallets wallets, AccountsStore store, Explorers explorers)
{
    /// <summary>Null for mobile money, and for an arrival that does not exist.</summary>
    public async Task<SightingRow?> FindAsync(EntityId id) => !wallets.AreInUse
        ? null
        : await store.DoAsync(db => db.Sightings.FindAsync(id.Tenant.Value, id.Key).AsTask());

    /// <summary>The latest payments to some addresses or invoices, newest first.</summary>
    public async Task<ArrivedMoney[]> OfPlacesAsync(TenantId tenant, List<string> places) => await Task.WhenAll(
        (await store.DoAsync(db => db.SightingsOf(tenant).Where(row => places.Contains(row.Place))
            .OrderByDescending(row => row.SeenAt).Take(Paging.SizeDefault).ToListAsync())).Select(ShownAsync));

    public async Task<ArrivedMoney> ShownAsync(SightingRow row)
    {
        var view = await ArrivalAsync(row);
        var (booking, key) = (view?.Booking, view?.PaymentKey);
        var entry = key is null || booking!.Capital is null ? null
            : (await node.Funding.Find(new(row.TenantId), booking.For.ProjectKey))!.Rows
                .First(one => one.Row.Key.Value == key.Value.Value);
        var transfer = view is { Divided: not null, Facts.Rail: { } rail }
            ? await node.ProofHolders.TransferAsync(new(row.TenantId), rail, row.Proof)
            : null;
        var amount = transfer?.Total ?? booking?.Value.Amount ?? Quotes.FaceValueOf(row.Tokens());
        return new(
            row.Key, row.Provider, row.Proof, amount, row.At,
            view?.Status ?? ArrivalStatus.Confirming, view?.Doubt, row.LoanKey is { } loan ? new(loan) : null,
            entry is null ? key : null, null, null)
        {
            Token = row.Tokens(),
            Rate = booking?.Value.Rate,
            Place = row.Place,
            Confirmations = row.Confirmations,
            ConfirmationsNeeded = row.Needed,
            ProofUrl = explorers.UrlOf(row.Provider, row.Proof),
            ProjectKey = row.ProjectKey is { } project ? new(project) : null,
            IntentId = row.IntentId is { } intent ? new(intent) : null,
            FundingKey = entry?.Row.Key,
            Rail = view?.Facts.Rail,
            Divided = transfer?.Total - transfer?.Rest,
            IsCounted = view?.Status == ArrivalStatus.Booked && entry is null or { Status: FundingRowStatus.Confirmed },
            IsDelayed = row.IsDelayed,
            Wish = view?.Wish,
        };
    }

    private async Task<ArrivalView?> ArrivalAsync(SightingRow row)
    {
        try
        {
            return await node.Entities.Query<ArrivalView>(new GetArrival(row.Entity()));
        }
        // The list must show exactly the one that does not answer.
        catch (Akka.Actor.AskTimeoutException) when (row.IsDelayed)
        {
            return null;
        }
    }
}
