using Growr.Actors.Tenancy;

namespace Growr.Features.Rates;

/// <summary>
/// The prices of a bitcoin and of a dollar in your organization's currency, and all others that its admins have
/// entered, with what each source says. Pairs that need no rate are left out.
/// </summary>
[Named("exchangeRates"), Needs(Act.MoveLoans)]
internal sealed record ListExchangeRates : Query<IReadOnlyList<RateStanding>>
{
    protected override async Task<IReadOnlyList<RateStanding>> RunAsync(Call call)
    {
        var (rates, own) = (call.Get<ExchangeRates>(), call.Organization.Currency);
        (string Token, Currency Currency)[] pairs =
        [
            (TokenAmount.Bitcoin, own), (ExchangeRate.Dollar, own),
            .. (await rates.RowsAsync(call.Tenant)).Select(row => (row.Token, Currency.Parse(row.CurrencyCode))),
        ];
        var found = new List<RateStanding>();
        foreach (var (token, currency) in pairs.Distinct())
            if (ExchangeRate.Fixed(token, currency, call.Now) is null)
                found.Add(await rates.StandingAsync(call.Tenant, token, currency));
        return found;
    }
}
