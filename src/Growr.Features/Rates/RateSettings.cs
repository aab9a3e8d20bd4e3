namespace Growr.Features.Rates;

/// <summary>What the operator has said about rates.</summary>
/// <param name="Sources">None, or at least two.</param>
internal sealed record RateSettings(IReadOnlyList<RateSource> Sources)
{
    /// <summary>The names by which callers may ask for the rate of a dollar, beside USD.</summary>
    public IReadOnlyList<string> DollarTokens { get; init; } = ["USDT0", "DOC", "USDRIF"];

    /// <summary>How long a source may take.</summary>
    public TimeSpan Within { get; init; } = TimeSpan.FromSeconds(5);

    public RateSettings Knowing(IEnumerable<string> tokens) =>
        this with { DollarTokens = [.. DollarTokens.Union(tokens)] };

    /// <summary>Checks a token that a caller has named.</summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public string Known(string token) =>
        token is TokenAmount.Bitcoin or TokenAmount.RootstockBitcoin or ExchangeRate.Dollar
        || DollarTokens.Contains(token)
            ? token
            : throw RefusedError.Invalid("token", "This token is not known. Choose BTC, or USD for dollar tokens.");
}
