using Growr.Features.Rails.Balances;

namespace Growr.Features.Rails;

/// <summary>One look at an arrival, a prompt or a payout, and what is noted for the next.</summary>
/// <param name="row">As it was read.</param>
/// <param name="rails">Of its organization.</param>
/// <param name="notes">What they refuse.</param>
/// <param name="now">When the look began.</param>
/// <param name="isHurried">Whether a callback or an admin wants the provider asked now.</param>
internal sealed class RailAttempt(
    RailItemRow row, List<Rail> rails, RefusalNotes notes, DateTimeOffset now, bool isHurried)
{
    public static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(30), PauseMax = TimeSpan.FromHours(1);

    public RefusalNotes Notes => notes;
    public RailItemRow Row => row;
    public EntityId Id { get; } = row.Entity();
    public List<Rail> Rails => rails;
    public DateTimeOffset Now => now;
    public bool IsHurried => isHurried;

    /// <summary>When this process took over the organization's queue, at its start or in a failover.</summary>
    public required DateTimeOffset ServedSince { get; init; }

    /// <summary>Null when only an event calls for another look.</summary>
    public DateTimeOffset? DueAt { get; set; }
    public DateTimeOffset? TriedAt { get; private set; } = row.TriedAt;

    /// <summary>False if the row stands for no entity.</summary>
    public bool IsKnown { get; set; }
    public bool IsListed { get; set; }
    public bool NeedsPayer { get; set; }

    /// <summary>Null for a prompt.</summary>
    public MovedMoney? Moved { get; set; }

    /// <summary>Null while the provider is not spoken to.</summary>
    public Rail? RailOf(string provider) => rails.Find(rail => rail.IsWorking && rail.Kind.Name == provider);

    /// <summary>When a wait began, without the time until a refusal was fixed.</summary>
    public DateTimeOffset Resumed(DateTimeOffset since) => since > notes.ResumedAt ? since : notes.ResumedAt;

    /// <summary>Gives the turn back.</summary>
    public void PutOff(TimeSpan time) => (TriedAt, DueAt) = (row.TriedAt, now + time);

    /// <summary>
    /// The turn of money that somebody waits for. Its pauses are short again after a start or a failover, because the
    /// provider may have answered while nobody listened.
    /// </summary>
    public bool TakeUrgentTurn(DateTimeOffset since) => TakeTurn(Resumed(since > ServedSince ? since : ServedSince));

    /// <summary>
    /// Whether the provider is spoken to now.
    /// </summary>
    /// <param name="since">When the waiting began.</param>
    public bool TakeTurn(DateTimeOffset since)
    {
        // A try in the future was noted by a clock that was ahead.
        DueAt = TriedAt is { } tried && tried >= since && tried <= now ? After(tried) : since;
        if (now < DueAt && !isHurried)
            return false;
        (TriedAt, DueAt) = (now, After(now));
        return true;

        DateTimeOffset After(DateTimeOffset tried) => tried + PauseAfter(tried - since);
    }

    /// <summary>Pauses between questions to a provider grow with the time that was waited.</summary>
    public static TimeSpan PauseAfter(TimeSpan waited) =>
        TimeSpan.FromTicks(Math.Clamp(waited.Ticks / 2, PauseMin.Ticks, PauseMax.Ticks));
}
