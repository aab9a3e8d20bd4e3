using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Payments;

namespace Growr.Actors.Lending;

public interface ILoanCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/loans/loanKey</c>. A command that does not fit the loan's status is ILLEGAL_STATE.</summary>
public static class LoanCommands
{
    /// <summary>Answered when the project, and in AUTO mode its funds, have answered. Refused with every failed check in
    /// <c>reasons</c>; then no loan exists, and a new application needs a new key.</summary>
    public sealed record Apply(EntityId EntityId, CommandId CommandId, ActorId By, LoanApplication Application) : ILoanCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with
        {
            Application = Application with
            {
                On = default,
                DueDates = Application.DueDates?.Chosen(),
                Language = null,
                HasSeniorTerms = false,
                DecideUntil = null,
                NeedsVotes = false,
                TermsVersion = 0,
                Clauses = null,
                Settles = null,
                Security = null,
                Branch = 0,
            },
        };
    }

    /// <summary>
    /// A loan that already runs goes on here, as DISBURSED. Nothing is checked but whether its figures are possible,
    /// and no money moves: it went out before. DUPLICATE for a known key, unless it is the same loan.
    /// </summary>
    /// <param name="EntityId">The loan.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">The admin.</param>
    /// <param name="Application">Whose loan of which project it is.</param>
    /// <param name="Terms">As agreed.</param>
    /// <param name="DisbursedOn">When the borrower got the money.</param>
    /// <param name="Opening">What is owed.</param>
    public sealed record Import(EntityId EntityId, CommandId CommandId, ActorId By, LoanApplication Application,
        LoanTerms Terms, DateOnly DisbursedOn, LoanOpening Opening) : ILoanCommand
    {
        /// <summary>The interest that was paid before; null if the list does not have it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? InterestPaid { get; init; }

        /// <summary>The same for penalties.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? PenaltiesPaid { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { Application = Application with { Branch = 0 } };
    }

    /// <summary>DRAFT to APPROVED in MANUAL mode. Too few votes and INSUFFICIENT_FUNDS leave it DRAFT.</summary>
    public sealed record Approve(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On) : ILoanCommand
    {
        /// <summary>This and the duration make a lower offer; null keeps the present value.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Amount { get; init; }
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Duration { get; init; }

        /// <summary>Sealed, and stored with the vote.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Reason { get; init; }

        /// <summary>Null for an approval that is not a vote.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Tally? Tally { get; init; }

        /// <inheritdoc cref="LoanEvents.ApprovalBegun.Doubts"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<FailedCheck>? Doubts { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = default, Tally = null, Doubts = null };
    }

    /// <summary>The loan stays DRAFT.</summary>
    public sealed record VoteAgainst(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, string Reason)
        : ILoanCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { On = default };
    }

    /// <summary>DRAFT to CANCELLED, by an admin.</summary>
    public sealed record Decline(EntityId EntityId, CommandId CommandId, ActorId By, string Reason) : ILoanCommand;

    /// <param name="EntityId">The loan.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">The borrower.</param>
    /// <param name="ContractHash">SHA-256 of the exact contract shown, lower hex. Another hash afterwards is CONFLICT.</param>
    /// <param name="Method">How it was signed.</param>
    public sealed record Sign(EntityId EntityId, CommandId CommandId, ActorId By, string ContractHash, SignatureMethod Method) : ILoanCommand;

    /// <summary>DRAFT or APPROVED to CANCELLED; what was reserved is freed. ILLEGAL_STATE while money is on its way to the borrower.</summary>
    public sealed record Cancel(EntityId EntityId, CommandId CommandId, ActorId By, string Reason) : ILoanCommand;

    /// <summary>
    /// A payment is about to hand money to the borrower. Whatever would refuse it later refuses it now; ILLEGAL_STATE while another one is
    /// under way. Granted, the loan takes the payment in once it is confirmed, whatever happens meanwhile, and is not cancelled.
    /// </summary>
    public sealed record BeginPayout(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, PaymentDirection Direction,
        Money Amount, DateOnly On) : ILoanCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }
    }

    /// <summary>The payment came to nothing. Granted when it never began, too: it cannot begin afterwards.</summary>
    public sealed record EndPayout(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey) : ILoanCommand;

    /// <summary>The payout is confirmed. AMOUNT_MISMATCH unless it is the loan's payout; ILLEGAL_STATE unless signed.</summary>
    public sealed record RegisterDisbursement(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, Money Amount,
        DateOnly On) : ILoanCommand
    {
        /// <inheritdoc cref="LoanContract.Refinanced"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Lateness? Refinanced { get; init; }
    }

    /// <summary>Money from the borrower. The same payment again is granted once; with other content it is CONFLICT. Answered with
    /// <see cref="LoanReplies.RepaymentTaken"/>.</summary>
    /// <param name="EntityId">The loan.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="PaymentKey">The payment; its own idempotency key.</param>
    /// <param name="Amount">More than zero, in the loan's currency.</param>
    /// <param name="On">Value date, not before the payout; a past one replays the loan from there.</param>
    /// <param name="AllowCredit">False refuses more than is owed with LIMIT_EXCEEDED; money that did arrive is never refused.</param>
    public sealed record RegisterRepayment(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, Money Amount,
        DateOnly On, bool AllowCredit = true) : ILoanCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public TopUpLink? TopUp { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }
    }

    /// <summary>The loan that a payout has settled had another risk on that day than was known.</summary>
    public sealed record CorrectRefinancing(
        EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey Payout, Lateness? Refinanced) : ILoanCommand;

    /// <summary>What a payout has settled of a late loan; null if that loan was not late after all.</summary>
    public sealed record CapitaliseArrears(
        EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey Payout, CapitalisedArrears? Arrears)
        : ILoanCommand;

    /// <summary>A repayment bounced: the loan is replayed without it.</summary>
    public sealed record ReverseRepayment(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, string Reason)
        : ILoanCommand
    {
        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>The payout failed after all; ILLEGAL_STATE once the borrower has repaid anything.</summary>
    public sealed record ReverseDisbursement(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, string Reason)
        : ILoanCommand
    {
        /// <summary>True if the money did move, and will be entered again.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool EnteredWrongly { get; init; }

        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>Money of the borrower's went back. The same payment again is granted once; with other content it is CONFLICT.
    /// AMOUNT_MISMATCH unless it is the cash-back due, LIMIT_EXCEEDED beyond the credit balance or the deposit held.</summary>
    /// <param name="EntityId">The loan.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="PaymentKey">The payment; its own idempotency key.</param>
    /// <param name="Direction">CASHBACK, REFUND of credit, or DEPOSIT_RETURN.</param>
    /// <param name="Amount">More than zero.</param>
    /// <param name="On">Value date, not before the payout.</param>
    public sealed record RegisterReturn(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, PaymentDirection Direction,
        Money Amount, DateOnly On) : ILoanCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }
    }

    /// <summary>Money that went back to the borrower did not arrive: it is due again.</summary>
    public sealed record ReverseReturn(
        EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey, string Reason) : ILoanCommand
    {
        /// <summary>The value date of the reversal; null for the day on which it is stored.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>Business date <paramref name="On"/> is over: ages the loan, or lets an old draft or approval expire.</summary>
    public sealed record EndDay(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On) : ILoanCommand
    {
        /// <summary>The next working day, if the day was a day off from which due dates move.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? NextWorkingOn { get; init; }

        /// <summary>The working days from this one on are over too, and are ended first, one after the other.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? FromOn { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { NextWorkingOn = null, FromOn = null };
    }

    /// <summary>A day that is over was a holiday. The sender has checked the approval.</summary>
    public sealed record MoveDueDate(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, DateOnly NextOn)
        : ILoanCommand;

    /// <summary>Pauses days that a wrong clock has closed too early. The sender has checked the approval.</summary>
    public sealed record ExcuseEarlyDays(
        EntityId EntityId, CommandId CommandId, ActorId By, DateOnly FromOn, DateOnly UntilOn) : ILoanCommand;

    /// <summary>Pauses one of many loans. The sender has checked the approval. One that has ended is left out.
    /// </summary>
    public sealed record PauseLateness(
        EntityId EntityId, CommandId CommandId, ActorId By, DateOnly FromOn, DateOnly UntilOn, string Reason)
        : ILoanCommand;

    /// <summary>The borrower's group meets, or has met, after a due date.</summary>
    public sealed record NoteMeeting(EntityId EntityId, CommandId CommandId, ActorId By, GroupMeeting Meeting)
        : ILoanCommand;

    /// <summary>The loan follows its borrower to another branch, at the end of the business date.</summary>
    public sealed record SetBranch(EntityId EntityId, CommandId CommandId, ActorId By, int Branch, DateOnly On)
        : ILoanCommand;

    /// <summary>The meeting of a day excuses nothing while it is cancelled.</summary>
    public sealed record SetMeetingStatus(
        EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, bool IsCancelled) : ILoanCommand
    {
        /// <summary>The group already has a later sheet, whose excuse ends at this meeting.</summary>
        public bool IsInserted { get; init; }
    }

    /// <summary>
    /// An agent says that something was delivered; the borrower's code makes it true within ten minutes. ILLEGAL_STATE unless
    /// DISBURSED or DEFAULTED, DUPLICATE for a known key, RATE_LIMITED after five unconfirmed ones in a day, LIMIT_EXCEEDED when
    /// the loan has a hundred.
    /// </summary>
    /// <param name="EntityId">The loan.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">The agent.</param>
    /// <param name="ServiceKey">New for each delivery and for each further code.</param>
    /// <param name="Service">What was delivered, 1 to 60 characters on one line.</param>
    /// <param name="Quantity">1 to 1,000,000 pieces.</param>
    /// <param name="CodeHash">Of the borrower's code, made at the edge.</param>
    /// <param name="EvidenceHash">SHA-256 of a photo or delivery note, lower hex, where there is one.</param>
    public sealed record RequestService(EntityId EntityId, CommandId CommandId, ActorId By, ServiceKey ServiceKey, string Service, int Quantity,
        string CodeHash, string? EvidenceHash = null) : ILoanCommand;

    /// <summary>The borrower's code for a delivery. OTP_INVALID, after three wrong codes OTP_LOCKED, after its time OTP_EXPIRED;
    /// ILLEGAL_STATE unless the loan is paid out.</summary>
    public sealed record ConfirmService(EntityId EntityId, CommandId CommandId, ActorId By, ServiceKey ServiceKey, string CodeHash,
        ServiceConfirmation Method) : ILoanCommand;

    /// <summary>First of two persons. ILLEGAL_STATE unless DEFAULTED and late by more than the terms' days.</summary>
    public sealed record ProposeWriteOff(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, string Reason) : ILoanCommand
    {
        /// <summary>The loss is known, so any running loan can be written off.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsEarly { get; init; }

        /// <summary>As in <see cref="LoanProposal"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = default };
    }

    /// <summary>First of two persons: a new plan for everything unpaid.</summary>
    public sealed record ProposeReschedule(EntityId EntityId, CommandId CommandId, ActorId By, LoanTerms Terms, int Duration, string Reason)
        : ILoanCommand
    {
        /// <summary>When the new instalments are due; null for a period after the new plan begins each.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<int>? Released { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { DueDates = DueDates?.Chosen() };
    }

    /// <summary>Second person: the open proposal becomes true. FORBIDDEN for the one who proposed it, CONFLICT when another one is open than was read.</summary>
    public sealed record ConfirmProposal(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On) : ILoanCommand
    {
        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }

        /// <summary>The number of the proposal that was read; null, from nodes of before, for whichever is open.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Proposal { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = default, IsAlone = false };
    }

    /// <summary>Ends the open proposal, or withdraws the plan that waits for the borrower's signature.</summary>
    public sealed record RejectProposal(EntityId EntityId, CommandId CommandId, ActorId By) : ILoanCommand
    {
        /// <summary>The number of the proposal that was read; null for whichever is open.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Proposal { get; init; }
    }

    /// <summary>First of two persons.</summary>
    public sealed record ProposeCorrection(
        EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, LoanCorrection Correction, string Reason)
        : ILoanCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { On = default };
    }

    /// <summary>
    /// The borrower agrees to the plan that was offered, which begins that day. CONFLICT unless it asks for
    /// <paramref name="Outstanding"/>, as the paper with this hash said.
    /// </summary>
    public sealed record SignPlan(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, string ContractHash,
        SignatureMethod Method, Money? Outstanding) : ILoanCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { On = default, Outstanding = null };
    }

    /// <summary>The borrower keeps the plan in force.</summary>
    public sealed record DeclinePlan(EntityId EntityId, CommandId CommandId, ActorId By) : ILoanCommand
    {
        /// <summary>The number of the proposal that was read; null for whichever is open.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Proposal { get; init; }
    }
}
