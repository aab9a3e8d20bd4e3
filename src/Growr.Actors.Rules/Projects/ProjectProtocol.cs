using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>Whether a project gives loans.</summary>
[JsonConverter(typeof(CodeEnumConverter<ProjectStatus>))]
public enum ProjectStatus
{
    /// <summary>Not yet: it is a draft, which only its organization can see.</summary>
    Draft,

    /// <summary>It gives loans.</summary>
    Activated,

    /// <summary>It gives no new loans. Running loans go on.</summary>
    Deactivated,

    /// <summary>It has ended.</summary>
    Closed,
}

/// <summary>Where a loan stands as far as its project must know.</summary>
[JsonConverter(typeof(CodeEnumConverter<LoanStanding>))]
public enum LoanStanding
{
    /// <summary>Applied for or approved, not paid out.</summary>
    Reserved,

    /// <summary>Paid out and running.</summary>
    Disbursed,

    Defaulted,

    /// <summary>Repaid or written off: its amount can be lent again.</summary>
    Ended,

    /// <summary>Cancelled or declined: its amount is free again.</summary>
    Released,
}

public interface IProjectCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/projects/projectKey</c>.</summary>
public static class ProjectCommands
{
    /// <summary>VALIDATION with every fault in <c>reasons</c>.</summary>
    public sealed record CreateProject(EntityId EntityId, CommandId CommandId, ActorId By, ProjectOffer Offer) : IProjectCommand;

    /// <summary>Texts and media, in any status but CLOSED. Null leaves a field as it is.</summary>
    public sealed record UpdateProject(EntityId EntityId, CommandId CommandId, ActorId By) : IProjectCommand
    {
        public string? Name { get; init; }
        public string? Description { get; init; }
        public string? ProfileUrl { get; init; }
        public string? BannerUrl { get; init; }
        public bool? IsPublic { get; init; }
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public bool? IsOpenToNewcomers { get; init; }
        public long? ExpectedVersion { get; init; }
    }

    /// <summary>In DRAFT anything; later only more amount, a later end and new criteria for future applications.</summary>
    public sealed record ModifyProjectParams(EntityId EntityId, CommandId CommandId, ActorId By, ProjectParams Params) : IProjectCommand
    {
        public long? ExpectedVersion { get; init; }
    }

    /// <summary>Gives an open project other terms for new applications. The sender has checked the approval.</summary>
    public sealed record ChangeTerms(EntityId EntityId, CommandId CommandId, ActorId By, NewTerms Terms)
        : IProjectCommand;

    /// <summary>DUPLICATE id or address. In an ACTIVATED project the source is registered with Funding before the answer.</summary>
    public sealed record AddProjectFunding(EntityId EntityId, CommandId CommandId, ActorId By, FundingSource Source) : IProjectCommand;

    public sealed record SetFundingStatus(EntityId EntityId, CommandId CommandId, ActorId By, string FundingId, FundingStatus Status)
        : IProjectCommand;

    /// <param name="EntityId">The project.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="On">The tenant's business date.</param>
    public sealed record ActivateProject(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On) : IProjectCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { On = default };
    }

    public sealed record DeactivateProject(EntityId EntityId, CommandId CommandId, ActorId By, string Reason) : IProjectCommand;

    /// <summary>ILLEGAL_STATE while a loan is open, or while senior capital is unpaid and the loss is not accepted.</summary>
    public sealed record CloseProject(EntityId EntityId, CommandId CommandId, ActorId By, string Reason, bool AcceptLoss) : IProjectCommand
    {
        /// <summary>The business date, up to which investors are owed their yield; the day in UTC when null.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }

        /// <inheritdoc cref="ProjectEvents.ClosingBegun.DepositsUsed"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? DepositsUsed { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = null, DepositsUsed = null };
    }

    /// <summary>The business date <paramref name="On"/> is over.</summary>
    public sealed record EndDay(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On) : IProjectCommand;

    /// <summary>
    /// Holds a loan's amount against the project and its borrower against a second application. Repeating it for the
    /// same loan is granted again. With <paramref name="DryRun"/> all checks run and nothing is held. Answered with
    /// <see cref="ProjectReplies.LoanReserved"/>, or refused with every failed check in <c>reasons</c>.
    /// </summary>
    public sealed record ReserveLoan(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount,
        int Duration, string SubjectDid, DateOnly On, bool DryRun = false) : IProjectCommand
    {
        /// <summary>Whether it will take the place of one of the borrower's running loans.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsTopUp { get; init; }

        /// <summary>Who is to get the money; the borrower unless told.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DisbursementTarget? PaidTo { get; init; }

        /// <summary>The <see cref="ProjectView.TermsVersion"/> with which the application was checked.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int TermsVersion { get; init; }

        /// <summary>Whether the loan runs already: then it counts, and nothing is checked but its currency.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsImported { get; init; }
    }

    /// <summary>A reserved loan was approved with a lower offer; the rest of its amount is free again.</summary>
    public sealed record LowerLoan(
        EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount, int Duration)
        : IProjectCommand;

    /// <summary>The loan was cancelled or declined. Granted for a loan never reserved, too: it cannot be reserved afterwards.</summary>
    public sealed record ReleaseLoan(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey) : IProjectCommand;

    /// <summary>The loan now stands elsewhere; the same standing again changes nothing.</summary>
    public sealed record NoteLoanStanding(EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, LoanStanding Standing)
        : IProjectCommand;
}

public interface IProjectEvent : IDomainEvent
{
    ProjectKey ProjectKey { get; }
}

public static class ProjectEvents
{
    public sealed record ProjectCreated(EventMeta Meta, ProjectKey ProjectKey, ProjectOffer Offer) : IProjectEvent;

    /// <summary>All fields as they now are.</summary>
    public sealed record ProjectUpdated(EventMeta Meta, ProjectKey ProjectKey, string Name, string Description, string? ProfileUrl,
        string? BannerUrl, bool IsPublic) : IProjectEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsOpenToNewcomers { get; init; }
    }

    /// <summary>Only what changed; a new criteria version holds for future applications.</summary>
    public sealed record ProjectParamsModified(EventMeta Meta, ProjectKey ProjectKey, ProjectParams Params, int CriteriaVersion) : IProjectEvent;

    public sealed record FundingAdded(EventMeta Meta, ProjectKey ProjectKey, FundingSource Source) : IProjectEvent;

    public sealed record FundingStatusChanged(EventMeta Meta, ProjectKey ProjectKey, string FundingId, FundingStatus Status) : IProjectEvent;

    /// <summary>Funding is to be told of a source's status; it has not answered yet.</summary>
    public sealed record FundingChangeBegun(EventMeta Meta, ProjectKey ProjectKey, string FundingId, FundingStatus Status) : IProjectEvent;

    /// <summary>Funding refused a source: it stays as it was, with a warning.</summary>
    public sealed record FundingChangeFailed(EventMeta Meta, ProjectKey ProjectKey, string FundingId, Refusal Refusal) : IProjectEvent;

    public sealed record ProjectActivated(EventMeta Meta, ProjectKey ProjectKey) : IProjectEvent;

    public sealed record ProjectDeactivated(EventMeta Meta, ProjectKey ProjectKey, string Reason) : IProjectEvent;

    public sealed record ClosingBegun(EventMeta Meta, ProjectKey ProjectKey, string Reason, bool AcceptLoss) : IProjectEvent
    {
        /// <summary>The business date; null in events of before.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }

        /// <summary>The risk deposits that cover losses, if the funding account has another amount.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? DepositsUsed { get; init; }
    }

    public sealed record ClosingFailed(EventMeta Meta, ProjectKey ProjectKey, CommandId Began, Refusal Refusal) : IProjectEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Began, Refusal);
    }

    public sealed record ProjectClosed(EventMeta Meta, ProjectKey ProjectKey, string Reason) : IProjectEvent;

    public sealed record LoanReserved(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount, int Duration, string SubjectDid,
        LoanTerms Terms, int CriteriaVersion) : IProjectEvent;

    public sealed record LoanLowered(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, Money Amount, int Duration)
        : IProjectEvent;

    /// <summary>Also said of a loan that was never reserved, so that it never will be.</summary>
    public sealed record LoanReleased(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey) : IProjectEvent;

    public sealed record LoanStandingChanged(EventMeta Meta, ProjectKey ProjectKey, LoanKey LoanKey, LoanStanding Standing) : IProjectEvent;
}

public static class ProjectReplies
{
    /// <summary>The loan may go on, on these terms; they never change for this loan.</summary>
    public sealed record LoanReserved(CommandId CommandId, LoanKey LoanKey, LoanTerms Terms, int CriteriaVersion,
        string EligibilityCriteria, ApprovalMode ApprovalMode) : CommandReply(CommandId);
}

public static class ProjectQueries
{
    /// <summary>Answered with <see cref="ProjectView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetProject(EntityId EntityId) : IEntityQuery;

    /// <summary>Which loans one borrower has here; answered with <see cref="SubjectLoansView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetLoansOf(EntityId EntityId, string SubjectDid) : IEntityQuery;

    /// <summary>Answered with <see cref="SourceAuthor"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetSourceAuthor(EntityId EntityId, string FundingId) : IEntityQuery;
}

/// <summary>The admin who added a source of capital.</summary>
public sealed record SourceAuthor(ActorId By) : IWire;

/// <summary>A project as it stands.</summary>
/// <param name="Key">The project; it stays the same outside of the node.</param>
/// <param name="Status">Where it stands.</param>
/// <param name="CreatedBy">The id of who made it.</param>
/// <param name="Offer">What it offers, and on what conditions.</param>
/// <param name="CriteriaVersion">Grows with each change of the criteria; loans keep the version they met.</param>
/// <param name="Funding">The ways in which capital comes.</param>
/// <param name="ReservedAmount">Contract amounts of all loans that were not cancelled or declined.</param>
/// <param name="OpenLoans">How many of them have not ended.</param>
/// <param name="Version">Grows with each change.</param>
public sealed record ProjectView(ProjectKey Key, ProjectStatus Status, ActorId CreatedBy, ProjectOffer Offer, int CriteriaVersion,
    ImmutableArray<FundingSourceView> Funding, Money ReservedAmount, int OpenLoans, long Version) : IWire
{
    /// <summary>How often the conditions of loans have changed since the project opened.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int TermsVersion { get; init; }

    /// <summary>When they last did; null if never.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? TermsChangedAt { get; init; }
}

/// <summary>A source of capital, and whether it takes any.</summary>
/// <param name="Source">The source itself.</param>
/// <param name="Status">Whether it takes capital.</param>
/// <param name="Warning">Why the source could not be opened; null if nothing is wrong.</param>
public sealed record FundingSourceView(FundingSource Source, FundingStatus Status, Refusal? Warning)
{
    /// <summary>
    /// True if payments to this source can be found in statements that the organization uploads. If false, the node
    /// cannot find them, and an admin enters each payment.
    /// </summary>
    public bool HasStatements => Source.NetworkName == FundingNetwork.Bank;
}

/// <summary>Loans and open applications of one borrower in one project, also those that came to nothing after they were reserved.</summary>
public sealed record SubjectLoansView(ImmutableArray<LoanKey> Loans) : IWire;
