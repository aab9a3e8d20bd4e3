using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Statements;

namespace Growr.Actors.Tenancy;

/// <summary>What can be done to an organization once it is there.</summary>
public abstract record OrganizationChange
{
    private protected OrganizationChange() { }

    public required CommandId Command { get; init; }

    /// <summary>It says something else of itself; null leaves a field as it is.</summary>
    public sealed record Update : OrganizationChange
    {
        /// <summary>Which version the change was made up on; another one is refused with CONFLICT.</summary>
        public required long ExpectedVersion { get; init; }
        public string? Name { get; init; }
        public string? LegalName { get; init; }
        public OrganizationKind? Kind { get; init; }
        public string? Country { get; init; }
        public string? TimeZone { get; init; }
        public string? Locale { get; init; }

        // Left out where there is none: the digests of commands from before it was there stay what they are.
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ProfileForm? ProfileForm { get; init; }
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public WorkingDays? WorkingDays { get; init; }

        /// <summary>Empty to remove it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? HelpContact { get; init; }

        /// <summary>Empty to remove it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? RegistrationNumber { get; init; }

        /// <summary>One without texts removes it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public PublicProfile? PublicProfile { get; init; }

        /// <summary>Zero to remove it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public RateE4? YearlyRateMax { get; init; }

        /// <summary>Zero to turn collection sheets off.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? AgentCashMax { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? AgreementLanguages { get; init; }

        /// <summary>A stricter policy counts at once, and a weaker one waits for a second person.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public PolicyRequest? Policy { get; init; }
    }

    /// <summary>An admin uses <see cref="Organization.MayChooseSole"/>.</summary>
    public sealed record ChooseSole : OrganizationChange;

    /// <summary>The upgrade has found two separate admins.</summary>
    public sealed record EndChoiceOfSole : OrganizationChange;

    /// <summary>One without tiers ends the committee.</summary>
    public sealed record SetCommittee(CreditCommittee Committee) : OrganizationChange
    {
        /// <summary>False if only one admin wants it, who can only tighten it. The digest leaves it out.</summary>
        [JsonIgnore] public bool IsApproved { get; init; }
    }

    /// <summary>Relaxes the policy as a request says, or begins the notice for that.</summary>
    public sealed record ConfirmPolicy(string Id) : OrganizationChange
    {
        /// <summary>True if the person who asked may be the one who confirms. The digest leaves it out.</summary>
        [JsonIgnore] public bool IsAlone { get; init; }
    }

    public sealed record RejectRequest(string Id) : OrganizationChange;

    /// <summary>Begins the notice after which an admin can be confirmed alone.</summary>
    public sealed record AnnounceAdmin(PolicyRequest Request) : OrganizationChange;

    /// <summary>An admin counts as a person of their own, which ends the notice about them.</summary>
    public sealed record CountAdmin(ActorId Admin) : OrganizationChange
    {
        /// <summary>True if another active admin is a separate person. The digest leaves it out.</summary>
        [JsonIgnore] public bool IsSecond { get; init; }
    }

    /// <summary>It lets whoever runs the node look at its people for a while; no longer when there is no end.</summary>
    public sealed record AllowSupport(DateTimeOffset? Until) : OrganizationChange
    {
        /// <summary>Whoever needs more asks again.</summary>
        public static readonly TimeSpan LengthMax = TimeSpan.FromDays(7);
    }

    /// <summary>It says how a provider writes its statements; a layout of the same name is replaced.</summary>
    public sealed record SaveStatementLayout(StatementLayout Layout) : OrganizationChange;

    public sealed record RemoveStatementLayout(string Name) : OrganizationChange;

    public sealed record SetFileRules(FileRules Rules) : OrganizationChange;

    public sealed record SaveBankAccount(ItemChange Item) : OrganizationChange;

    public sealed record SaveBranch(ItemChange Item) : OrganizationChange;

    public sealed record SavePurpose(ItemChange Item) : OrganizationChange;

    /// <summary>The operator replaces its limits.</summary>
    public sealed record SetQuota(Quota Quota) : OrganizationChange;

    /// <summary>It lends no more and its people do nothing but repay.</summary>
    public sealed record Suspend(string Reason) : OrganizationChange;

    public sealed record Resume(string Reason) : OrganizationChange
    {
        /// <summary>The move that it undoes, as the caller has read it. The digest leaves it out.</summary>
        [JsonIgnore] public OrganizationMove? Undone { get; init; }
    }

    /// <summary>It goes on at the node with this address.</summary>
    public sealed record Move(string To) : OrganizationChange;

    public sealed record NoteLastCopy(OrganizationMove Of, string Name) : OrganizationChange;

    /// <summary>Its books hold events that are lost, so new books are written under new keys.</summary>
    /// <param name="Edition">Random: after another restore, a count would name the same keys again.</param>
    /// <param name="Closed">The public books that end here.</param>
    public sealed record AcceptLoss(string Edition, IReadOnlyList<ClosedBook> Closed) : OrganizationChange
    {
        /// <summary>What readers of the books are told.</summary>
        public string? Reason { get; init; }
    }
}
