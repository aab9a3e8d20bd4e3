using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Registers;

/// <summary>What lists and searches need of a person of an organization: personal data, never stored plain.</summary>
/// <param name="Id">Of the account.</param>
/// <param name="Type">What the account is for.</param>
/// <param name="Status">Where it stands.</param>
/// <param name="Name">The person's.</param>
/// <param name="Contact">Phone number, card number or e-mail address; empty for who is gone.</param>
/// <param name="AgentId">Who visits a borrower.</param>
/// <param name="Place">Where the person stands in the list of members.</param>
internal sealed record PersonEntry(
    ActorId Id,
    UserType Type,
    UserStatus Status,
    string Name,
    string Contact,
    ActorId? AgentId,
    MemberPlace Place
)
{
    public static PersonEntry Of(User user) =>
        new(
            user.Id,
            user.Type,
            user.Status,
            user.Name,
            user.SignsInWith ?? "",
            user.AgentId,
            new MemberPlace(user.CreatedAt, user.Id.Value)
        )
        {
            Number = user.Membership?.Number is { } number ? Reference.Canonical(number) : null,
            ShownNumber = ShortNumber.Of(user),
            Branch = user.Branch,
        };

    public int Branch { get; init; }

    /// <summary>The name as searches compare it.</summary>
    public string Sought { get; } = SearchText.Folded(Name);

    /// <summary>By which the organization knows a member; null for none.</summary>
    public string? Number { get; init; }

    /// <summary>That number, or else the <see cref="ShortNumber"/>. An index has it without its dashes.</summary>
    public string ShownNumber { get => field ?? Number ?? ShortNumber.Of(Id.Value); init; }

    public bool HasCard => Core.Contact.Stored(Contact).IsCard;

    /// <summary>The digits of a phone number; empty for an e-mail address.</summary>
    public string Digits { get; } = Contact.StartsWith('+') ? Contact[1..] : "";

    public override string ToString() => $"user {Id}";
}
