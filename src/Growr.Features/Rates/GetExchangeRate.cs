using Growr.Actors.Tenancy;

namespace Growr.Features.Rates;

/// <summary>The rate at which your organization values a token now; null if there is none.</summary>
/// <param name="Token">BTC, RBTC, the name of a dollar token, or USD for any of them.</param>
/// <param name="Currency">The currency of the price.</param>
[Named("exchangeRate"), Needs(Act.ReadLoans)]
internal sealed record GetExchangeRate(string Token, Currency Currency) : Query<ExchangeRate?>
{
    protected override Task<ExchangeRate?> RunAsync(Call call) =>
        call.Get<ExchangeRates>().FindAsync(call.OwnTenant, call.Get<RateSettings>().Known(Token), Currency);
}
