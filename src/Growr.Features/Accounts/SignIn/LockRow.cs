namespace Growr.Features.Accounts;

/// <summary>The lock of one door, by the keyed hash of the contact it belongs to; contacts nobody has get one, too.</summary>
internal sealed class LockRow
{
    public required string Door { get; init; }
    public int Tries { get; set; }
    public int Locks { get; set; }
    public DateTimeOffset? ShutUntil { get; set; }

    /// <summary>For the cash codes of a loan: the key of the payment that got the last one.</summary>
    public string? Waiting { get; set; }

    /// <summary>From when on it says nothing any more.</summary>
    public DateTimeOffset ForgottenAt { get; set; }

    /// <summary>Counts changes, as in <see cref="UserRow.Version"/>.</summary>
    public long Version { get; set; }
}
