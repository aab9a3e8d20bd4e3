using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Payments;

/// <summary>How far a collection sheet has come.</summary>
[JsonConverter(typeof(CodeEnumConverter<SheetStatus>))]
public enum SheetStatus
{
    /// <summary>Its amounts have not been sent yet.</summary>
    Open,

    /// <summary>It waits for `approveSheet`.</summary>
    Waiting,

    /// <summary>Its lines are being booked.</summary>
    Booking,

    /// <summary>Each line is booked, or has a problem.</summary>
    Booked,

    /// <summary>It was cancelled, and nothing of it counts.</summary>
    Cancelled,
}

/// <summary>Why a collection sheet waits for an admin.</summary>
[JsonConverter(typeof(CodeEnumConverter<SheetHold>))]
public enum SheetHold
{
    /// <summary>It came more than 7 days after its day.</summary>
    CameLate,

    /// <summary>A line is more than 10 % above what settled its loan on that day, or above what its guarantor owes.
    /// </summary>
    AbovePayoff,

    /// <summary>Its total exceeds what was due by more than `agentCashMax`.</summary>
    AboveLimit,

    /// <summary>An admin has corrected a line.</summary>
    LineCorrected,
}

/// <summary>What was paid for one loan at a meeting.</summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount; 0 for no payment.</param>
public sealed record SheetAmount(LoanKey LoanKey, Money Amount)
{
    /// <summary>Number of the guarantee whose guarantor has paid it; null for the borrower.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Guarantee { get; init; }

    /// <summary>The key by which commands and events name a line. A borrower's line has that of its loan.</summary>
    public static LoanKey KeyOf(LoanKey loan, int? guarantee) => guarantee is null ? loan : new($"{loan}:{guarantee}");

    public LoanKey Key() => KeyOf(LoanKey, Guarantee);
}

/// <summary>Other amounts that were sent for a sheet that had come already.</summary>
/// <param name="By">ID of the person who sent them.</param>
/// <param name="Lines">The amounts above zero.</param>
/// <param name="IsSettled">True once an admin has approved the sheet in spite of them.</param>
public sealed record SheetConflict(ActorId By, ImmutableArray<SheetAmount> Lines, bool IsSettled);

/// <summary>A loan as it was put on a sheet.</summary>
public sealed record SheetLoan(LoanKey LoanKey, ProjectKey ProjectKey, Money Due, Money? LastPaid)
{
    /// <summary>For the line of a guarantor: the number of her guarantee.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Guarantee { get; init; }
}

/// <summary>What a sheet is opened with.</summary>
public sealed record SheetFacts(
    string GroupId, ActorId AgentId, DateOnly On, Currency Currency, ImmutableArray<SheetLoan> Loans);

/// <summary>What the loans said when a sheet came.</summary>
/// <param name="Today">The business date.</param>
/// <param name="CashMax">The organization's limit for an agent's cash.</param>
/// <param name="Payoffs">What settled each loan with a payment on the sheet's day, or what a guarantor owes.</param>
/// <param name="Doubles">The lines that may be posted already.</param>
public sealed record SheetChecks(
    DateOnly Today, Money CashMax, ImmutableArray<SheetAmount> Payoffs, ImmutableArray<LoanKey> Doubles);

public interface ISheetCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/sheets/id</c>. The ID follows from the group and the day.</summary>
public static class SheetCommands
{
    /// <summary>It changes nothing for a sheet that exists, unless <see cref="SheetView.CanReopen"/>.</summary>
    public sealed record OpenSheet(EntityId EntityId, CommandId CommandId, ActorId By, SheetFacts Facts) : ISheetCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Facts = Facts with { Loans = [] } };
    }

    /// <summary>Gives a sheet that has no amounts yet to another agent. Any other sheet stays as it is.</summary>
    public sealed record ReassignSheet(
        EntityId EntityId, CommandId CommandId, ActorId By, ActorId AgentId, DateOnly Today) : ISheetCommand;

    /// <summary>VALIDATION for wrong lines or a wrong total, CONFLICT for other amounts than before.</summary>
    public sealed record SubmitSheet(
        EntityId EntityId, CommandId CommandId, ActorId By, ImmutableArray<SheetAmount> Lines, Money Total,
        SheetChecks Checks) : ISheetCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Checks = new(default, Total, [], []) };
    }

    /// <summary>Says what a borrower has really paid. The reason is sealed.</summary>
    public sealed record CorrectSheet(
        EntityId EntityId, CommandId CommandId, ActorId By, LoanKey LoanKey, Money Amount, string Reason)
        : ISheetCommand;

    /// <summary>Approves what waits. The sender has checked the approval.</summary>
    /// <param name="EntityId">The sheet.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who approves.</param>
    /// <param name="Version">The version that was checked; CONFLICT for another one.</param>
    /// <param name="Admins">Those of <see cref="SheetView.EnteredBy"/> whose entries this approves.</param>
    /// <param name="Doubles">As in <see cref="SheetChecks"/>.</param>
    public sealed record ApproveSheet(
        EntityId EntityId, CommandId CommandId, ActorId By, long Version, ImmutableArray<ActorId> Admins,
        ImmutableArray<LoanKey> Doubles) : ISheetCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Version = 0, Admins = [], Doubles = [] };
    }

    /// <summary>ILLEGAL_STATE once a line is booked. A sheet with cash on it is only proposed to be cancelled, unless
    /// the sender has checked the approval.</summary>
    /// <param name="EntityId">The sheet.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who cancels.</param>
    /// <param name="Reason">It is sealed.</param>
    /// <param name="ApprovedVersion">The version whose cancellation is approved; null without an approval.</param>
    public sealed record CancelSheet(
        EntityId EntityId, CommandId CommandId, ActorId By, string Reason, long? ApprovedVersion = null) : ISheetCommand
    {
        /// <summary>The day to which the meeting is moved. Such a cancellation has no reason, and needs an open sheet.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? MovedTo { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { ApprovedVersion = null };
    }
}

public interface ISheetEvent : IDomainEvent;

public static class SheetEvents
{
    public sealed record SheetOpened(EventMeta Meta, SheetFacts Facts) : ISheetEvent;

    public sealed record SheetReopened(EventMeta Meta, SheetFacts Facts) : ISheetEvent;

    /// <summary>It names the former agent if that one may have held the meeting already.</summary>
    public sealed record SheetReassigned(EventMeta Meta, ActorId AgentId, ActorId? FormerAgentId) : ISheetEvent;

    public sealed record SheetSubmitted(
        EventMeta Meta, ImmutableArray<SheetAmount> Lines, ImmutableArray<SheetHold> Holds,
        ImmutableArray<LoanKey> Doubles) : ISheetEvent;

    /// <summary>Other amounts came. They are kept for an admin, and their sender is refused.</summary>
    public sealed record SheetContested(EventMeta Meta, ImmutableArray<SheetAmount> Lines, Refusal Refusal)
        : ISheetEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Meta.CommandId, Refusal);
    }

    public sealed record SheetCorrected(EventMeta Meta, LoanKey LoanKey, Money Amount, string Reason) : ISheetEvent;

    /// <summary>The lines that are <paramref name="Retried"/> lose their problems.</summary>
    public sealed record SheetApproved(
        EventMeta Meta, ImmutableArray<ActorId> Admins, ImmutableArray<LoanKey> Doubles,
        ImmutableArray<LoanKey> Retried) : ISheetEvent;

    public sealed record CancellationProposed(EventMeta Meta, string Reason) : ISheetEvent;

    public sealed record SheetCancelled(EventMeta Meta, string Reason) : ISheetEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? MovedTo { get; init; }
    }

    public sealed record LineBooked(EventMeta Meta, LoanKey LoanKey, PaymentKey PaymentKey) : ISheetEvent;

    /// <summary>The payment of a corrected line is taken back; its new one follows.</summary>
    public sealed record LineReversed(EventMeta Meta, LoanKey LoanKey) : ISheetEvent;

    public sealed record LineRefused(EventMeta Meta, LoanKey LoanKey, Refusal Refusal) : ISheetEvent;
}

public static class SheetQueries
{
    /// <summary>Answered with <see cref="SheetView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetSheet(EntityId EntityId) : IEntityQuery;
}
