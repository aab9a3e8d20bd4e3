using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rates;

/// <summary>
/// Gives the rate at which an organization values a token now: a fixed one, else that of its admins, else the median of
/// the sources. Whoever uses a rate stores it, so that a replay never asks.
/// </summary>
internal sealed class ExchangeRates(
    AccountsStore store, PriceCache prices, RateSettings settings, Proposals proposals, TimeProvider clock)
{
    /// <summary>The rate; null if there is none.</summary>
    public async Task<ExchangeRate?> FindAsync(TenantId tenant, string token, Currency currency) =>
        ExchangeRate.Fixed(token, currency, clock.GetUtcNow())
        ?? ((await RowAsync(tenant, token, currency))?.InForce(clock.GetUtcNow()) is { } set
            ? set with { Token = token }
            : RateRules.Median(await prices.RatesAsync(token, currency), clock.GetUtcNow()));

    public async Task<RateStanding> StandingAsync(TenantId tenant, string token, Currency currency)
    {
        var recent = (await prices.RatesAsync(token, currency))
            .FindAll(one => clock.GetUtcNow() - one.At < RateRules.AgeMax);
        return new(token, currency, await FindAsync(tenant, token, currency), recent,
            [.. settings.Sources.Select(one => one.Name).Except(recent.Select(one => one.Sources))],
            (await ProposalsAsync(tenant, $"{ExchangeRate.BaseOf(token)}/{currency.Code}")).SingleOrDefault());
    }

    public async Task<List<RateProposal>> ProposalsAsync(TenantId tenant, string? onlyPair = null) =>
    [
        .. from open in await proposals.ListAsync<string>(tenant, ApprovalRule.SettingRate.Name, onlyPair)
           let pair = open.Subject.Split('/')
           orderby pair[1], pair[0]
           select new RateProposal(
               new(pair[0], Currency.Parse(pair[1]), open.Change, ExchangeRate.ByAdmins, open.At), open.By),
    ];

    public Task<List<RateRow>> RowsAsync(TenantId tenant) => store.DoAsync(db => db.Set<RateRow>().AsNoTracking()
        .Where(row => row.TenantId == tenant.Value).OrderBy(row => row.CurrencyCode).ThenBy(row => row.Token)
        .ToListAsync());

    public Task<RateRow?> RowAsync(TenantId tenant, string token, Currency currency) => store.DoAsync(db =>
        db.FindAsync<RateRow>(tenant.Value, ExchangeRate.BaseOf(token), currency.Code).AsTask());
}
