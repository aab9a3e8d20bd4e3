using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Documents;
using Growr.Features.Rates;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Values confirmed money, and stores how much of a quote it takes before it is booked.</summary>
internal sealed class QuotedValues(GrowrNode node, PayPlaces places, ExchangeRates rates, AccountsStore store)
{
    private readonly KeyedLock _turns = new();

    /// <summary>May be repeated.</summary>
    /// <returns>Null without a rate.</returns>
    public async Task<ArrivalValue?> OfAsync(SightingRow money, PlacePurpose to, Currency currency)
    {
        var (tenant, paid) = (new TenantId(money.TenantId), money.Tokens());
        var given = await places.QuotesAsync(money);
        DateTimeOffset? minedAt = await HasNoDeadlineAsync(tenant, to) ? null : money.MinedAt ?? money.At;
        var part = given is [] ? null : await _turns.RunAsync([money.TenantId], () => store.DoAsync(TakeAsync));
        return Quotes.ValueOf(paid, part, null)
            ?? Quotes.ValueOf(paid, part, await rates.FindAsync(tenant, money.Token, currency));

        async Task<QuotedPart?> TakeAsync(AccountsDb db)
        {
            var keys = given.ConvertAll(Quotes.KeyOf);
            var others = await db.SightingsOf(tenant).Where(one => one.Key != money.Key && keys.Contains(one.Quote!))
                .ToListAsync();
            var taken = Quotes.PartOf(paid, minedAt, to, given, others.Where(one => !money.SharesCoinWith(one))
                .ToLookup(one => one.Quote!, one => (paid with { Units = one.QuotedUnits! }).Count()));
            var row = (await db.Sightings.FindAsync(money.TenantId, money.Key))!;
            if (taken is not null)
                (row.Quote, row.QuotedUnits) = (Quotes.KeyOf(taken.Given), taken.Tokens.Units);
            return taken;
        }
    }

    // This signed text promises the rate for a payment that was seen in time, whenever it is mined.
    private async Task<bool> HasNoDeadlineAsync(TenantId tenant, PlacePurpose to) => to.IntentId is { } id
        && (await node.Intents.Find(tenant, id))?.Contract?.Commitment.TextVersion
            == PlainInvestorContract.FirstWatchedVersion;
}
