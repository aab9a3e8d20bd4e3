using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rates;

/// <summary>Checks that a token which counts as a dollar is still worth one, where a source names its price.</summary>
internal sealed class DollarPegs(PriceCache prices, TimeProvider clock, ILogger<DollarPegs> log)
{
    private readonly ConcurrentDictionary<string, bool> _unchecked = [];

    /// <summary>False for bitcoin, for a project that counts in this very token, and without a price.</summary>
    public async Task<bool> IsLostAsync(string token, Currency currency)
    {
        if (ExchangeRate.BaseOf(token) != ExchangeRate.Dollar || token == currency.Code)
            return false;
        var isLost = await CheckAsync(token);
        if (isLost is null && _unchecked.TryAdd(token, true))
            log.LogWarning("{Token} counts as a dollar without a check, because no source of rates has its price.",
                token);
        return isLost == true;
    }

    /// <summary>Why nobody should pay in this token now; null if they may.</summary>
    public async Task<Refusal?> RefusalAsync(string token, Currency currency) => await IsLostAsync(token, currency)
        ? new Refusal(Codes.RailUnavailable, $"{token} is worth less than a dollar now. Choose another way to pay.")
        : null;

    /// <summary>Whether a dollar token has lost its peg; null if no source has its price now.</summary>
    public async Task<bool?> CheckAsync(string token) =>
        RateRules.HasLostPeg(token, await prices.ListsAsync(), clock.GetUtcNow());
}
