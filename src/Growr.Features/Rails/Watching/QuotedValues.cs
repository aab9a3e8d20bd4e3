using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Documents;
using Growr.Features.Rates;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Values confirmed money, and stores how much of a quote it takes before it is booked.</summary>
internal sealed class QuotedValues(GrowrNode node, PayPlaces places, ExchangeRates rates, AccountsStore store)
{
    /// <summary>May be repeated.</summary>
    /// <returns>Null without a rate.</returns>
    public async Task<ArrivalValue?> OfAsync(SightingRow money, PlacePurpose to, Currency currency)
    {
        var (tenant, paid) = (new TenantId(money.TenantId), money.Tokens());
        var given = await places.QuotesAsync(money);
        DateTimeOffset? minedAt = await HasNoDeadlineAsync(tenant, to) ? null : money.MinedAt ?? money.At;
        QuotedPart? part = null;
        if (given is not [])
            await store.ChangeAsync(async db => part = await TakeAsync(db));
        return Quotes.ValueOf(paid, part, null)
            ?? Quotes.ValueOf(paid, part, await rates.FindAsync(tenant, money.Token, currency));

        // It reads in the transaction that writes, because a former home may still value other money. A file has one
        // writer anyway.
        async Task<QuotedPart?> TakeAsync(AccountsDb db)
        {
            if (db.Database.IsNpgsql())
                await db.Database.ExecuteSqlAsync(
                    $"SELECT pg_advisory_xact_lock({Locks.Quotes}, hashtext({tenant.Value}))");
            var keys = given.ConvertAll(Quotes.KeyOf);
            var others = await db.SightingsOf(tenant).Where(one => one.Key != money.Key && keys.Contains(one.Quote!))
                .AsNoTracking().ToListAsync();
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
