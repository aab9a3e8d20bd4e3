namespace Growr.Actors.Common;

/// <summary>
/// The numbers of all advisory locks in PostgreSQL. They never change, because a release finds by them that another
/// one is running.
/// </summary>
public static class Locks
{
    /// <summary>The claim on the whole database: "growr" in ASCII.</summary>
    public const long Claim = 0x67_72_6F_77_72;

    /// <summary>The first half of a number. The second is a slot, zero, or the hash of a name.</summary>
    public const int Homes = 7402, Joining = 7403, MemberNames = 7405, Closed = 7408, Lists = 7420, People = 7421,
        Quotes = 7422, References = 7423;

    /// <summary>Something that only one member at a time may change.</summary>
    public static readonly DatabaseLock Release = Turn(0), Organizations = Turn(1), Keys = Turn(2), Sealing = Turn(3),
        Tables = Turn(4), Deletions = Turn(8), Members = Turn(9), FundingAddresses = Turn(10), Arrival = Turn(11),
        Upgrade = Turn(12);

    private static DatabaseLock Turn(int number) => new(7404, number);
}

/// <summary>An advisory lock of PostgreSQL.</summary>
/// <param name="Space">The first half of its number, from <see cref="Locks"/>.</param>
/// <param name="Key">The second half: a number, or a name that statements get as <c>@p1</c>.</param>
/// <param name="IsShared">Whether several transactions can hold it at once.</param>
public sealed record DatabaseLock(int Space, object Key, bool IsShared = false)
{
    /// <summary>Takes the lock until the transaction ends.</summary>
    public string Statement => $"SELECT pg_advisory_xact_lock{(IsShared ? "_shared" : "")}({this})";

    /// <summary>Both halves, as arguments in SQL.</summary>
    public override string ToString() => $"{Space}, {(Key is int ? Key : "hashtext(@p1)")}";
}
