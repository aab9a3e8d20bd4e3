using Growr.Actors.Rails;

namespace Growr.Features.Escrow;

/// <summary>What a contract had left to pay when a claim was prepared, and at which rate. Pure.</summary>
internal sealed record EscrowPrice(Money Left, ExchangeRate Rate, DateTimeOffset At)
{
    public long Sat() => long.Parse(Rate.TokensRoundingUp(Left, TokenAmount.BitcoinDigits).Units, provider: null);

    /// <summary>All that is owed counts as exactly that, although it was rounded up.</summary>
    public ArrivalValue ValueOf(long sat) =>
        sat == Sat() ? new(Left, Rate) : Quotes.ValueOf(TokenAmount.Satoshis(sat), Rate)!;

    /// <summary>Two parties have a day to sign at this rate.</summary>
    public bool IsValid(DateTimeOffset now) => Rate.IsFixed() || now <= At.AddDays(1);

    public bool Holds(Money? left, DateTimeOffset now) => left == Left && IsValid(now);
}
