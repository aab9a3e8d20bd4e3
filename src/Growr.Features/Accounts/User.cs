using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>A person with an account. This is personal data and is never logged.</summary>
/// <param name="Id">ID of the account.</param>
/// <param name="Tenant">The organization; the node itself for who belongs to none.</param>
/// <param name="Type">Kind of account.</param>
/// <param name="Status">Whether the person has registered, and whether the account can be used.</param>
/// <param name="Name">Name of the person, 1 to 120 characters; empty for an API key without READ_PEOPLE.</param>
/// <param name="Email">E-mail address of an admin, auditor, investor or operator; null for others.</param>
/// <param name="Phone">Phone number of an agent or borrower, with + and the country code; null for others, and for a
/// member who has a `cardNumber`.</param>
/// <param name="Locale">Language of messages to the person, such as en.</param>
/// <param name="AgentId">The agent who visits this borrower; null if there is none, and for other accounts.</param>
/// <param name="IsRestricted">True once the person has asked to be erased: nothing new can begin with them.</param>
/// <param name="Version">Version of the profile, to send as `expectedVersion` with `updateUser`.</param>
public sealed record User(
    ActorId Id, [property: JsonIgnore] TenantId Tenant, UserType Type, UserStatus Status, string Name, string? Email, string? Phone, string Locale, ActorId? AgentId, bool IsRestricted, long Version)
    : IAuditedPerson, IPersonalAnswer
{
    /// <summary>The organization the person belongs to; null for operators and investors.</summary>
    public TenantId? OrganizationId => Tenant == UserAccounts.NodeTenant ? null : Tenant;

    /// <summary>
    /// What a member without a phone gives as `phone` to register and sign in, such as G1234567897; null for others.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CardNumber { get; init; }

    /// <summary>Phone number, card number or e-mail address; null for a closed account.</summary>
    internal string? SignsInWith => Phone ?? CardNumber ?? Email;

    /// <summary>Reason given when the account was last blocked or unblocked; null if it never was.</summary>
    public string? StatusReason { get; init; }

    /// <summary>
    /// The DID of a borrower on this node, shown only to them. Each project knows the borrower by another one.
    /// </summary>
    public string? Did { get; init; }

    /// <summary>
    /// The borrower's answers to their organization's profile form. Null for other people: `showProfile` shows the
    /// answers to staff, and notes why they looked.
    /// </summary>
    public ImmutableArray<ProfileAnswer>? Profile { get; init; }

    /// <summary>
    /// Version of the organization's consent text that the borrower agreed to; null if they have not.
    /// </summary>
    public string? ConsentVersion { get; init; }

    /// <summary>When the borrower agreed to the consent text.</summary>
    public DateTimeOffset? ConsentAt { get; init; }

    /// <summary>When the account was made, by an invitation or the setup code.</summary>
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>When the person last signed in; null if they never did.</summary>
    public DateTimeOffset? LastLoginAt { get; init; }

    /// <summary>When the invitation expires; null once the person has registered.</summary>
    public DateTimeOffset? InvitationEndsAt { get; init; }

    /// <summary>When a forgotten PIN or a lost contact was last replaced; null for never.</summary>
    [JsonIgnore] public DateTimeOffset? PinResetAt { get; init; }

    /// <summary>The investor's legal identity for contracts; null if none was given, and for other accounts.</summary>
    public InvestorProfile? InvestorProfile { get; init; }

    /// <summary>Of a member who was on a list that the organization brought here; null for others.</summary>
    public Membership? Membership { get; init; }

    /// <summary>Number of the person's branch; 0 for the head office.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Branch { get; init; }

    /// <summary>False once the person has stopped reminders by text message. Codes and receipts still come.</summary>
    public bool WantsReminders { get; init; } = true;

    /// <summary>
    /// The admins who could sign in as this admin or agent, because they have invited, moved or reset the account.
    /// Until `confirmAdmin` it is not their second person. Empty once confirmed, and for other accounts.
    /// </summary>
    public ImmutableArray<ActorId> SetUpBy { get; init; } = [];

    /// <summary>The same as `setUpBy` for an auditor, who can be a voter. Empty for other accounts.</summary>
    public ImmutableArray<ActorId> AuditorSetUpBy { get; init; } = [];

    internal ImmutableArray<ActorId> StaffSetUpBy => Type == UserType.Auditor ? AuditorSetUpBy : SetUpBy;

    /// <summary>When somebody else last reset the access of this admin, auditor or investor; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AccessReset? Reset { get; init; }

    /// <summary>As <see cref="UserRow.FormerSetUps"/>.</summary>
    internal string? FormerSetUps { get; init; }

    internal AdminAccount AsAdmin() => new(Id, SetUpBy) { Former = AdminAccounts.PeriodsIn(FormerSetUps) };

    /// <summary>True for an admin who also operates the node; see `declareOperator`.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOperator { get; init; }

    /// <summary>True for the admin who has set up the node (`setUpNode`), and can open the operator's pages.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOperatorRights { get; init; }

    // It names what stays, so that a new field is hidden by default.
    IPersonalAnswer IPersonalAnswer.WithoutPersonalData() =>
        new User(Id, Tenant, Type, Status, Name: "", Email: null, Phone: null, Locale, AgentId, IsRestricted, Version)
        {
            CreatedAt = CreatedAt,
            InvitationEndsAt = InvitationEndsAt,
            WantsReminders = WantsReminders,
            Branch = Branch,
        };

    public override string ToString() => $"user {Id}";
}
