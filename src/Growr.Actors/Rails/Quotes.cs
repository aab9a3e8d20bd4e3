using Growr.Actors.Common;

namespace Growr.Actors.Rails;

/// <summary>What tokens are worth by the quotes that their payer was given.</summary>
public static class Quotes
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);

    /// <summary>Exactly what was asked for counts as exactly what was promised, although it was rounded up.</summary>
    /// <param name="facts">Watched money.</param>
    /// <param name="purpose">What it is to count for.</param>
    /// <param name="given">For its place, before it was first seen.</param>
    /// <returns>Null if no quote holds.</returns>
    public static ArrivalValue? ValueOf(ArrivalFacts facts, PlacePurpose purpose, IEnumerable<GivenPlace> given)
    {
        var paid = facts.Token!;
        var best = given
            .Where(one => one.Quote is not null && one.Purpose == purpose && one.Token == paid.Token)
            .Where(one => facts.At <= one.Until).MaxBy(one => (one.Units == paid.Units, one.At));
        return best?.Units == paid.Units ? best.Quote : ValueOf(paid, best?.Quote!.Rate);
    }

    /// <summary>Rounded down. Null without a rate, and for more than money can hold.</summary>
    public static ArrivalValue? ValueOf(TokenAmount paid, ExchangeRate? rate) =>
        rate?.WorthRoundingDown(paid) is { } worth ? new(worth, rate) : null;

    /// <summary>Tokens in satoshis or dollars, which needs no source of rates.</summary>
    public static Money FaceValueOf(TokenAmount paid)
    {
        var currency = Currency.Parse(ExchangeRate.BaseOf(paid.Token) == ExchangeRate.Dollar ? "USD" : "SAT");
        return ValueOf(paid, ExchangeRate.Fixed(paid.Token, currency, default))?.Amount ?? Money.Zero(currency);
    }
}
