namespace Growr.Features.Rates;

/// <summary>One answer of one source: the price of a bitcoin by the codes of currencies.</summary>
internal sealed record PriceList(string Source, DateTimeOffset At, IReadOnlyDictionary<string, Rational> OfBitcoin)
{
    /// <summary>The rate by this source alone. A dollar's is the quotient of two prices of this answer.</summary>
    public ExchangeRate? RateOf(string token, Currency currency)
    {
        var isDollar = ExchangeRate.Fixed(ExchangeRate.Dollar, currency, At) is not null;
        var price = ExchangeRate.Fixed(TokenAmount.Bitcoin, currency, At)?.Price()
            ?? Find(isDollar ? ExchangeRate.Dollar : currency.Code);
        if (ExchangeRate.BaseOf(token) == ExchangeRate.Dollar)
            price /= Find(ExchangeRate.Dollar);
        return price is { } known ? ExchangeRate.Of(token, currency, known, Source, At) : null;
    }

    /// <summary>What one of a dollar token costs in dollars. A bridged token has the price of its original.</summary>
    public Rational? DollarsFor(string token) => Find(ExchangeRate.Dollar) / Find(token switch
    {
        "USDT0" or "RUSDT" => "USDT",
        "USDCE" or "RUSDC" or "USDCB" => "USDC",
        "RDAI" => "DAI",
        _ => token,
    });

    private Rational? Find(string code) => OfBitcoin.TryGetValue(code, out var price) ? price : null;
}
