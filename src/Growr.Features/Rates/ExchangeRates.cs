namespace Growr.Features.Rates;

/// <summary>Gives the rate at which an organization values a token now.</summary>
internal sealed class ExchangeRates(GrowrNode node)
{
    /// <summary>The rate; null if there is none.</summary>
    public Task<ExchangeRate?> FindAsync(TenantId tenant, string token, Currency currency) =>
        Task.FromResult(ExchangeRate.Fixed(token, currency, node.Now));
}
