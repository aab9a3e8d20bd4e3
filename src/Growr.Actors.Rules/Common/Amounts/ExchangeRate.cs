using System.Globalization;
using System.Numerics;

namespace Growr.Actors.Common;

/// <summary>The price of one whole token in a currency.</summary>
/// <param name="Token">BTC, RBTC, or the name of a dollar token.</param>
/// <param name="Currency">The currency of the price.</param>
/// <param name="Value">The price, a positive decimal number such as "11000000.5".</param>
/// <param name="Sources">Who named it, separated by commas; "admins" if two admins set it, and "fixed" if token and
/// currency are the same money.</param>
/// <param name="At">When it was read or set.</param>
public sealed record ExchangeRate(string Token, Currency Currency, string Value, string Sources, DateTimeOffset At)
{
    public const string ByAdmins = "admins", Dollar = "USD";
    private const string ByNature = "fixed";
    private const int ValueDigits = 18;

    /// <summary>What a token counts as: BTC for bitcoin on any rail, and USD for every other token.</summary>
    public static string BaseOf(string token) =>
        token is TokenAmount.Bitcoin or TokenAmount.RootstockBitcoin ? TokenAmount.Bitcoin
        : token is "SAT" or "MSAT" ? throw new ArgumentException("Satoshis are units of the token BTC.", nameof(token))
        : Dollar;

    /// <summary>The rate that needs no source, such as that of BTC in SAT; null for other pairs.</summary>
    public static ExchangeRate? Fixed(string token, Currency currency, DateTimeOffset now) =>
        (BaseOf(token), currency.Code) switch
        {
            (TokenAmount.Bitcoin, "BTC" or "RBTC") or (Dollar, Dollar or "DOC") =>
                Of(token, currency, 1, ByNature, now),
            (TokenAmount.Bitcoin, "SAT") => Of(token, currency, 100_000_000, ByNature, now),
            (TokenAmount.Bitcoin, "MSAT") => Of(token, currency, 100_000_000_000, ByNature, now),
            _ => null,
        };

    /// <summary>A rate with its price rounded down to 18 decimals; null if that leaves nothing.</summary>
    public static ExchangeRate? Of(
        string token, Currency currency, Rational price, string sources, DateTimeOffset at) =>
        (price * TenTo(ValueDigits)).Round(RoundingMode.Down) is { Sign: > 0 } scaled
            ? new(token, currency, TokenAmount.Of(token, scaled, ValueDigits).ToDecimalString(), sources, at)
            : null;

    /// <summary>Reads digits with at most one point, exactly.</summary>
    public static Rational PriceOf(string value) => new Rational(BigInteger.Parse(
        value.Replace(".", "", StringComparison.Ordinal), NumberStyles.None, CultureInfo.InvariantCulture))
        / TenTo(TypedNumber.Decimals(value));

    /// <summary>A price that an admin has typed; null unless it has a single reading above zero.</summary>
    public static ExchangeRate? Typed(string token, Currency currency, string text, DateTimeOffset now) =>
        TypedNumber.Readings(TypedNumber.Plain(text), ValueDigits) is [[not '-', ..] price]
            ? Of(token, currency, PriceOf(price), ByAdmins, now)
            : null;

    public Rational Price() => PriceOf(Value);

    public bool IsFixed() => Sources == ByNature;

    /// <summary>Whether it is the price of this token, too. All dollar tokens have one price.</summary>
    public bool Covers(string token) => BaseOf(token) == BaseOf(Token);

    /// <summary>What tokens are worth, which can be zero; null if that is more than money can hold.</summary>
    /// <exception cref="ArgumentException">The rate does not cover the token.</exception>
    public Money? WorthRoundingDown(TokenAmount amount)
    {
        if (!Covers(amount.Token))
            throw new ArgumentException($"A rate of {Token} does not price {amount.Token}.", nameof(amount));
        var minor = (new Rational(amount.Count()) * MinorUnitsPerUnit(amount.Digits)).Round(RoundingMode.Down);
        return minor <= long.MaxValue ? new Money((long)minor, Currency) : null;
    }

    /// <summary>The fewest tokens, to eight decimals, that are worth the amount: what a payer is asked for.</summary>
    public TokenAmount TokensRoundingUp(Money amount, int digits)
    {
        if (amount.Currency != Currency)
            throw new ArgumentException($"A rate in {Currency} does not convert {amount.Currency}.", nameof(amount));
        // In steps of eight decimals: people must type the exact amount into a wallet, which may take no more.
        var typed = Math.Min(digits, TokenAmount.BitcoinDigits);
        var steps = (amount.Exact() / MinorUnitsPerUnit(typed)).Round(RoundingMode.Up);
        return TokenAmount.Of(Token, steps * BigInteger.Pow(10, digits - typed), digits);
    }

    private Rational MinorUnitsPerUnit(int digits) => Price() * Currency.MinorUnitsPerUnit / TenTo(digits);

    private static Rational TenTo(int power) => new(BigInteger.Pow(10, power));
}
