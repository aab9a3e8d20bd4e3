using Growr.Actors.Funding;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>
/// The days that have ended with too little senior cover, as a fund's node has seen them. They are counted as the
/// lender must count them, and days without a look count like the last look.
/// </summary>
/// <param name="Since">The day from which it has been too low; null if it was enough at the last look.</param>
/// <param name="EarlierDays">The days of earlier shortfalls that still count.</param>
/// <param name="RecoveredOn">The day after the last of those; null without any.</param>
public sealed record LowCover(DateOnly? Since, int EarlierDays, DateOnly? RecoveredOn)
{
    public static readonly LowCover Never = new(null, 0, null);

    /// <summary>A shortfall that ends on the day on which it began does not count.</summary>
    public LowCover After(bool isLow, DateOnly today) => (isLow, Since) switch
    {
        (true, null) when today >= RecoveredOn?.AddDays(Breaches.ForgottenAfterDays) => Never with { Since = today },
        (true, null) => this with { Since = today },
        (false, { } since) when since < today => new(null, EarlierDays + today.DayNumber - since.DayNumber, today),
        (false, _) => this with { Since = null },
        _ => this,
    };

    /// <summary>The day from which lending must stop if the cover stays too low; null while it is enough.</summary>
    public DateOnly? StopsOn(int cureDays) => Since?.AddDays(Math.Max(cureDays - EarlierDays, 0) + 1);
}
