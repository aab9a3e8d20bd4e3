using Growr.Features.Core.Work;

namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// An invitation or a notice that is still to be sent: for each user the last code, and the last notice of
/// each kind and sender. Neither the code nor the contact stands here; both are made from the user's row and the
/// command when it is sent.
/// </summary>
internal sealed class DispatchRow : IVersionedRow
{
    /// <summary>Whose it is; for a code that somebody asked for himself the keyed hash of the contact, and who that is is looked up when it is sent.</summary>
    public required string UserId { get; init; }

    /// <summary>The command whose code it is, or that there was something to tell of.</summary>
    public required string Command { get; set; }

    /// <summary>What is told; null for a code.</summary>
    public Notice? Notice { get; set; }

    /// <summary>The organization that invites; empty for a code that somebody asked for himself.</summary>
    public required string FromTenant { get; set; }
    public required Channel Channel { get; set; }
    public int Tries { get; set; }
    public required DateTimeOffset DueAt { get; set; }

    /// <summary>Counts changes, as in <see cref="UserRow.Version"/>.</summary>
    public long Version { get; set; }

    /// <summary>A letter that waits beside another of its user has its kind and sender behind the ID.</summary>
    public string Receiver() => UserId.Split(Beside)[0];

    public const string Beside = "/";

    public object[] PrimaryKey() => [UserId];
}
