using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>
/// Who may be behind an admin's account. Whoever invites it, gives it another address or resets it can sign in as it,
/// so two accounts are two persons only if nobody can be behind both. A confirmation does not change who may have
/// acted in the account before.
/// </summary>
/// <param name="Id">The account.</param>
/// <param name="SetUpBy">The admins who have done so since it was last confirmed, and those behind them.</param>
public sealed record AdminAccount(ActorId Id, ImmutableArray<ActorId> SetUpBy)
{
    /// <summary>When the first of <see cref="SetUpBy"/> got access; null if that may have been at any time.</summary>
    public DateTimeOffset? SetUpAt { get; init; }

    /// <summary>The periods that confirmations have ended, oldest first.</summary>
    public ImmutableArray<SetUpPeriod> Former { get; init; } = [];

    private IEnumerable<ActorId> Behind => SetUpBy.Append(Id);

    /// <summary>Whether the two can be second person for each other, and confirm each other's accounts.</summary>
    public bool IsApartFrom(AdminAccount other) => !Behind.Intersect(other.Behind).Any();

    /// <summary>The account as the author of an act of that time.</summary>
    public AdminAccount During(ActTime time) =>
        With(Former.Where(period => period.Overlaps(time)).SelectMany(period => period.By));

    /// <summary>After another admin has invited, moved or reset it.</summary>
    /// <param name="other">That admin.</param>
    /// <param name="at">Null if it may have been at any time.</param>
    public AdminAccount OpenedBy(AdminAccount other, DateTimeOffset? at = null) =>
        With(other.Behind) with { SetUpAt = SetUpBy.IsEmpty || at is null ? at : SetUpAt };

    /// <summary>From now on, what is done in the account counts as its owner's.</summary>
    /// <param name="now">When it is confirmed.</param>
    /// <param name="resetAt">Its last reset, where <see cref="ResetHold"/> applies. Whoever confirms may have been
    /// deceived, so the acts of that day still count as those of whoever could sign in.</param>
    public AdminAccount Confirmed(DateTimeOffset now, DateTimeOffset? resetAt = null)
    {
        var until = resetAt + PayoutHold.Length is { } end && now < end ? end : now;
        return new(Id, [])
        {
            Former = SetUpBy.IsEmpty || SetUpAt >= until ? Former : Former.Add(new(SetUpBy, SetUpAt, until)),
        };
    }

    private AdminAccount With(IEnumerable<ActorId> others) =>
        this with { SetUpBy = [.. SetUpBy.Union(others).Where(one => one != Id)] };
}

/// <summary>A time in which other admins could sign in to an account.</summary>
/// <param name="By">Those admins.</param>
/// <param name="From">Null for ever since the account was made.</param>
/// <param name="Until">The confirmation, or the end of a wait. An act of that very instant comes after it.</param>
public sealed record SetUpPeriod(ImmutableArray<ActorId> By, DateTimeOffset? From, DateTimeOffset Until)
{
    public bool Overlaps(ActTime time) => time.Earliest < Until && !(time.Latest < From);
}

/// <summary>When something was done in an account, as exactly as that is known.</summary>
public readonly record struct ActTime(DateTimeOffset Earliest, DateTimeOffset Latest)
{
    public static ActTime Unknown => Since(DateTimeOffset.MinValue);

    public static ActTime At(DateTimeOffset? at) => at is { } known ? new(known, known) : Unknown;

    public static ActTime Since(DateTimeOffset earliest) => new(earliest, DateTimeOffset.MaxValue);
}
