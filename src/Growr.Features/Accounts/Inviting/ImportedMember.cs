using System.Text.Json.Serialization;

namespace Growr.Features.Accounts;

/// <summary>What becomes of a row of a list of members.</summary>
[JsonConverter(typeof(CodeEnumConverter<MemberOutcome>))]
internal enum MemberOutcome
{
    /// <summary>Somebody who was not a member here yet.</summary>
    New,

    /// <summary>A member already; nothing changes.</summary>
    Known,

    /// <summary>A member already, of whom the list has more than was known.</summary>
    Completed,

    /// <summary>Not taken.</summary>
    Refused,

    /// <summary>Not a member: a note, or a sum below the table.</summary>
    Ignored,
}

/// <summary>Somebody on a list of members.</summary>
/// <param name="Name">1 to 120 characters.</param>
/// <param name="Phone">By which the person will sign in; null if the row has none of their own.</param>
/// <param name="Forms">All forms in which earlier releases may have stored that number.</param>
/// <param name="Membership">What else the list says.</param>
internal sealed record ImportedMember(string Name, Contact? Phone, IReadOnlyList<Contact> Forms, Membership Membership)
{
    /// <summary>Null unless the office has said that members without a phone are meant.</summary>
    public Namesakes? Namesakes { get; init; }

    /// <summary>Compares the name with that of a member who is here.</summary>
    public NameCheck Names { get; init; } = new([], Confirmations.None);

    public override string ToString() => "imported member";
}

/// <summary>Without a phone and a member number, only the name shows whether somebody is here already.</summary>
/// <param name="Same">The one member with a card whom the name can mean; null if there is none.</param>
/// <param name="Exist">Whether a member or another row has the name.</param>
internal sealed record Namesakes(ActorId? Same, bool Exist);

/// <summary>What became of somebody on a list, or would.</summary>
/// <param name="Outcome">In a word.</param>
/// <param name="User">The account; null for a refusal, and for a new one of a dry run.</param>
/// <param name="Refusal">Why not.</param>
/// <param name="IsInvited">Whether a code is sent now.</param>
internal sealed record MemberFate(
    MemberOutcome Outcome,
    User? User = null,
    Refusal? Refusal = null,
    bool IsInvited = false
)
{
    /// <summary>Whether the person has or gets a card. Of a refusal: whether a card would answer it.</summary>
    public bool HasNoPhone { get; init; }

    /// <summary>Of a refusal: the key by which the sender can confirm the row.</summary>
    public string? Confirmation { get; init; }
}
