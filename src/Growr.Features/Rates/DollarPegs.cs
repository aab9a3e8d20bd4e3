namespace Growr.Features.Rates;

/// <summary>Checks that a token which counts as a dollar is still worth one, where a source names its price.</summary>
internal sealed class DollarPegs(PriceCache prices, ExchangeRates rates, TimeProvider clock)
{
    /// <summary>False for bitcoin, for a project that counts in this very token, and without a price.</summary>
    public async Task<bool> IsLostAsync(string token, Currency currency) =>
        CountsAsDollar(token, currency) && await CheckAsync(token) == true;

    /// <summary>Whether neither a source nor the organization's admins say what the token is worth.</summary>
    public async Task<bool> IsUnpricedAsync(TenantId tenant, string token, Currency currency) =>
        CountsAsDollar(token, currency) && await CheckAsync(token) is null
        && (await rates.RowAsync(tenant, token, currency))?.InForce(clock.GetUtcNow()) is null;

    /// <summary>Why nobody should pay in this token now; null if they may.</summary>
    public async Task<Refusal?> RefusalAsync(string token, Currency currency) => await IsLostAsync(token, currency)
        ? new Refusal(Codes.RailUnavailable, $"{token} is worth less than a dollar now. Choose another way to pay.")
        : null;

    /// <summary>Whether a dollar token has lost its peg; null if no source has its price now.</summary>
    public async Task<bool?> CheckAsync(string token) =>
        RateRules.HasLostPeg(token, await prices.ListsAsync(), clock.GetUtcNow());

    private static bool CountsAsDollar(string token, Currency currency) =>
        ExchangeRate.BaseOf(token) == ExchangeRate.Dollar && token != currency.Code;
}
