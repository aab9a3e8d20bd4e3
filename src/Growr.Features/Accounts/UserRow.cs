using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>One user. What tells who the person is is sealed; contacts are found by their keyed hashes.</summary>
internal sealed class UserRow : ISealedRow
{
    public required string Id { get; init; }

    /// <summary>Users without an organization (operators, investors) belong to the node itself; see <see cref="UserAccounts.NodeTenant"/>.</summary>
    public required string TenantId { get; init; }
    public required UserType Type { get; init; }
    public required UserStatus Status { get; set; }
    public required string Locale { get; set; }
    public required byte[] Name { get; set; }
    public required byte[] Contact { get; set; }

    /// <summary>Unique on the node.</summary>
    public required string ContactHash { get; set; }

    /// <summary>
    /// The hash of a phone number that already had an account in another organization; null for its first account.
    /// </summary>
    public string? SharedHash { get; set; }

    /// <summary>Of the password or the PIN; null until registered.</summary>
    public string? SecretHash { get; set; }

    /// <summary>Of the authenticator, sealed.</summary>
    public byte[]? TotpSecret { get; set; }

    /// <summary>Of one that has not been shown to work.</summary>
    public byte[]? TotpPending { get; set; }

    /// <summary>The last step a code was taken of.</summary>
    public long? TotpStep { get; set; }
    public string? InvitationHash { get; set; }
    public DateTimeOffset? InvitationExpiresAt { get; set; }

    /// <summary>Of the code that was sent to another contact. Anybody may ask for those to the present one, and void them.</summary>
    public string? ContactCodeHash { get; set; }
    public DateTimeOffset? ContactCodeExpiresAt { get; set; }

    /// <summary>When a forgotten PIN or a lost contact was last replaced.</summary>
    public DateTimeOffset? PinResetAt { get; set; }

    /// <summary>When the code ends that was sent to the phone of who signs in, and from which it follows; null once it was used.</summary>
    public DateTimeOffset? SignInExpiresAt { get; set; }

    /// <summary>The last command that changed the status before commands had a table of their own; a repeat of it is still known.</summary>
    public string? LastCommand { get; set; }
    /// <summary>Of a borrower: the agent who visits her; null when there is none.</summary>
    public string? AgentId { get; set; }
    /// <inheritdoc cref="User.Branch"/>
    public int Branch { get; set; }

    public required DateTimeOffset CreatedAt { get; init; }
    public DateTimeOffset? LastLoginAt { get; set; }

    /// <summary>Counts what was said of the user, as clients see it; <see cref="Version"/> counts everything.</summary>
    public long ProfileVersion { get; set; } = 1;

    /// <summary>Erasing was asked for while a loan was open: nothing new is begun.</summary>
    public bool IsRestricted { get; set; }
    public DateTimeOffset? ErasedAt { get; set; }

    /// <summary>Why the user was blocked or let in again, sealed.</summary>
    public byte[]? StatusReason { get; set; }

    /// <summary>An <see cref="InvestorProfile"/>, sealed.</summary>
    public byte[]? InvestorProfile { get; set; }

    /// <summary>What a borrower said of herself, sealed: a list of <see cref="Actors.Tenancy.ProfileAnswer"/>.</summary>
    public byte[]? Profile { get; set; }

    /// <summary>The text on personal data that she agreed to, and when.</summary>
    public string? ConsentVersion { get; set; }
    public DateTimeOffset? ConsentAt { get; set; }

    /// <summary>What the organization's own list says of a member: a <see cref="Membership"/>, sealed.
    /// </summary>
    public byte[]? Membership { get; set; }

    /// <summary>Of the number by which the organization knows a member; unique on the node.</summary>
    public string? MemberNumberHash { get; set; }

    /// <summary>When the person asked to get no reminders; null while they get them.</summary>
    public DateTimeOffset? RemindersStoppedAt { get; set; }

    /// <summary>
    /// Of staff and borrowers: <see cref="AdminAccount.SetUpBy"/>, with spaces between the IDs. Null if a release
    /// before 1.2.0, or for a borrower before 2.0.0, made the account. Of an operator: empty after a recovery code, and
    /// null otherwise.
    /// </summary>
    public string? SetUpBy { get; set; }

    /// <inheritdoc cref="AdminAccount.SetUpAt"/>
    public DateTimeOffset? SetUpAt { get; set; }

    /// <summary><see cref="AdminAccount.Former"/> as JSON; null for none.</summary>
    public string? FormerSetUps { get; set; }

    /// <summary>Of an admin or an investor: the last <see cref="AccessReset"/>.</summary>
    public string? ResetBy { get; set; }
    public DateTimeOffset? ResetAt { get; set; }

    /// <summary>True for an admin who is declared to operate the node too. It is never taken back.</summary>
    public bool IsOperator { get; set; }

    /// <summary>True for the admin who has set up the node. Unlike a declaration, it gives rights.</summary>
    public bool HasOperatorRights { get; set; }

    /// <summary>True for a borrower whom an API key has invited.</summary>
    public bool IsAddedByKey { get; set; }

    /// <summary>Counts changes; a change of a row that has changed meanwhile is not stored.</summary>
    public long Version { get; set; }

    /// <summary>One more than the version that <see cref="PeopleChanges"/> saw last; 0 for none.</summary>
    public long CountedVersions { get; init; }

    /// <summary>The round in which it saw that version.</summary>
    public long ChangeRound { get; init; }

    /// <summary>Makes any code for a new password or PIN invalid, and raises the version.</summary>
    public void EndCode()
    {
        InvitationHash = null;
        InvitationExpiresAt = null;
        Version++;
    }
}
