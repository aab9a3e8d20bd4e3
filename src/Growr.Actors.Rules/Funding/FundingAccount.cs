using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Funding.FundingCommands;
using static Growr.Actors.Funding.FundingEvents;

namespace Growr.Actors.Funding;

/// <summary>
/// The capital account of one project: what came in and by which source, what is held for loans, lent, collected and given
/// back. The API, Projects, Lending and Payments talk to it; it talks to the proofs it claims. Rebuilt from its events.
/// </summary>
public sealed record FundingAccount(EntityId Id) : IAggregate<FundingAccount, IFundingCommand, IFundingEvent>
{
    public Capital? Capital { get; init; }
    public FundingBalance Balance { get; init; } = null!;
    public FundingRows Rows { get; init; } = FundingRows.None;
    public LoanMoney Loans { get; init; } = LoanMoney.None;
    public CashBacks CashBacks { get; init; } = CashBacks.None;
    public ImmutableList<OutOfOrderRefund> OutOfOrder { get; init; } = [];
    public ImmutableList<FundingRow> Held { get; init; } = [];
    public ImmutableList<ProposedEntry> Proposed { get; init; } = [];
    /// <summary>Null without senior terms.</summary>
    public SeniorStanding? Senior { get; init; }

    public Items<LoanKey, RoomTaken> StayingOut { get; init; } = new();

    public EntryAuthors Authors { get; init; } = EntryAuthors.None;

    /// <summary>Null if no cash was ever missing.</summary>
    public MissingCash? Missing { get; init; }

    /// <summary>Null unless lost cash was written off.</summary>
    public ImmutableArray<DatedAmount>? CostWriteOffs { get; init; }

    public bool IsClosed { get; init; }
    public long Version { get; init; }

    internal ProjectKey Key => new(Id.Key);

    public static bool IsLong => true;

    public static FundingAccount Empty(EntityId id) => new(id);

    /// <summary>Deposits that cover losses become cash with a refund or the closing, if that is granted.</summary>
    public Decision<IFundingEvent> Decide(IFundingCommand command, EventMeta meta)
    {
        if (Capital is null || DepositsOf(command) is not var (amount, on) || amount == Balance.DepositsUsed)
            return Judge(command, meta);
        var used = new DepositsUsed(meta, Key, Balance.DepositsUsed, amount, on);
        var decision = Apply(used).Judge(command, meta);
        return decision is Decision<IFundingEvent>.Accepted granted
            ? Accept<IFundingEvent>([used, .. granted.Events])
            : decision;
    }

    private static (Money Used, DateOnly On)? DepositsOf(IFundingCommand command) =>
        command is CloseAccount { DepositsUsed: { } used, On: { } on } ? (used, on)
        : LoansOfRefund(command) is { } loans ? (loans.DepositsUsed, loans.On)
        : null;

    private static LoanSums? LoansOfRefund(IFundingCommand command) => command switch
    {
        Refund refund => refund.Loans,
        ProposeRefund proposal => proposal.Loans,
        ConfirmRefund confirmation => confirmation.Loans,
        HeldRefundCommands.HoldRefund hold => hold.Loans,
        _ => null,
    };

    private Decision<IFundingEvent> Judge(IFundingCommand command, EventMeta meta) => command switch
    {
        RegisterFundingSource register => Register(register, meta),
        _ when Capital is null =>
            Refuse(Codes.NotFound, "This project has no funding source yet. Add one (addProjectFunding) and activate "
                + "the project."),
        SetSourceStatus set => SetStatus(set, Capital, meta),
        Fund or Refund or Revert or AssignUnmatched or AttachReceipt =>
            FundingRowRules.Decide(this, Capital, command, meta),
        ProposeRefund or ConfirmRefund or RejectRefund => OutOfOrderRefunds.Decide(this, command, meta),
        HeldRefundCommands.HoldRefund hold => HeldRefunds.Hold(this, hold, meta),
        HeldRefundCommands.ReleaseRefund release => HeldRefunds.Release(this, release, meta),
        ProposedEntryCommands.RejectEntry reject => ProposedEntries.Reject(this, reject.FundingKey, meta),
        ISeniorCommand senior => SeniorRules.Decide(this, senior, meta),
        UseDeposits use => Use(use, Capital, meta),
        MissingCashCommands.NoteMissingCash note => note.Missing.Since(View().MissingOrNone()) is { } difference
            ? Accept<IFundingEvent>(new MissingCashEvents.MissingCashNoted(meta, Key, difference))
            : AlreadyDone<IFundingEvent>(),
        MissingCashCommands.WriteOffLostCash writeOff => CostDebt.WriteOff(this, writeOff, meta),
        CloseAccount close => Close(close, Capital, meta),
        ReserveCashBack or ReleaseCashBack or ConfirmCashBack or ReverseCashBack => CashBacks.Decide(this, command, meta),
        _ => LoanMoneyRules.Decide(this, command, meta),
    };

    public FundingAccount Apply(IFundingEvent @event) =>
        SeniorHistory.Apply(this, Applied(@event), @event) with
        {
            Authors = Authors.After(@event),
            Version = Version + 1,
        };

    public ProcessStep? PendingStep
    {
        get
        {
            if (Rows.Pending.IsEmpty) return null;
            var row = Rows.Pending[0].Entry.Row;
            return new ProcessStep("claim a proof", new ProofCommands.ClaimProof(
                ProofIds.Of(Id.Tenant, row.FundingNetwork.ToString(), row.Proof!), new CommandId($"{row.Key}:proof"), ActorId.System, $"{Id}/{row.Key}"));
        }
    }

    public Decision<IFundingEvent> Settle(object reply, EventMeta meta) =>
        reply is CommandReply and not Replies.Refused { Refusal.Retryable: true }
            ? FundingRowRules.Settle(this, Capital!, (reply as Replies.Refused)?.Refusal, meta)
            : AskAgain<IFundingEvent>();

    public CommandReply Reply(IFundingCommand command, Replies.Done done)
    {
        var key = command switch
        {
            Fund fund => fund.FundingKey,
            Refund refund => refund.FundingKey,
            ConfirmRefund confirm => confirm.FundingKey,
            Revert revert => revert.FundingKey,
            AssignUnmatched assign => assign.FundingKey,
            _ => (FundingKey?)null,
        };
        return key is not null && Rows.Find(key.Value) is { } row
            ? new FundingReplies.Recorded(done.CommandId, row.Row.Key, row.Status, row.Unmatched)
            : done;
    }

    public IWire Answer(IEntityQuery query) => query switch
    {
        FundingQueries.GetFunding when Capital is null => new Replies.Absent(Id),
        FundingQueries.GetFunding => View(),
        GetEntryAuthor { FundingKey: var key } when Authors.ByKey.TryGetValue(key, out var by) => new EntryAuthor(by),
        GetEntryAuthor => new Replies.Absent(Id),
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    /// <summary>Only for an account with a source.</summary>
    internal FundingView View() => new(Key, Capital!.Currency, Balance.Available, Balance.Reserved, Balance.Income, Capital.Junior, Capital.Senior,
        [.. Capital.Sources.Values.OrderBy(source => source.Terms.Id, StringComparer.Ordinal).Select(source => new FundingSourceView(source.Terms, source.Status, null))],
        [.. Rows.All], IsClosed, Version)
    {
        ImportedBack = Loans.ImportedBack(Capital.Currency) is { IsPositive: true } back ? back : null,
        DepositsUsed = Balance.DepositsUsed.IsZero ? null : Balance.DepositsUsed,
        Held = Held.IsEmpty ? null : Held.Select(row => row.Amount).Aggregate((sum, one) => sum + one),
        OutOfOrder = OutOfOrder.FindAll(one => Rows.Find(one.Row.Key)?.Status != FundingRowStatus.Reverted)
            is { IsEmpty: false } some ? some.ToImmutableArray() : null,
        Proposed = Proposed.IsEmpty ? null : Proposed.ToImmutableArray(),
        Senior = Senior,
        Missing = Missing,
        CostWriteOffs = CostWriteOffs,
        Refused = Rows.Refused.IsEmpty ? null : Rows.Refused.Select(key => Rows.Find(key)!).ToImmutableArray(),
    };

    /// <summary>
    /// Who is owed what on a day: the yield promised to senior capital comes before what junior capital gets. Everything counts that is
    /// known by now: an earlier day hides no claim and no payment.
    /// </summary>
    internal RepaymentPlan Plan(DateOnly on) => RepaymentPlan.Of(View(), RepaymentPlan.LastDay(View(), on));

    /// <summary>
    /// The loans as a command tells them, or else as their payments show them. Only deposits that the account has
    /// taken can leave it.
    /// </summary>
    internal LoanSums SumsFrom(LoanSums? told)
    {
        var none = Money.Zero(Capital!.Currency);
        return (told ?? new LoanSums(default, Loans.Unreturned(none.Currency), none, none, none))
            with { DepositsUsed = Balance.DepositsUsed };
    }

    private Decision<IFundingEvent> Register(RegisterFundingSource register, EventMeta meta)
    {
        if (IsClosed) return Refuse(Codes.IllegalState, "The project's capital account is closed.");
        if (Capital is not null && Capital.Currency != register.Currency)
            return Refuse(Codes.Validation, $"The project's capital is in {Capital.Currency}, so this source cannot "
                + $"be in {register.Currency}.");
        if (Capital?.Find(register.Source.Id) is { } known)
            return known.Terms == register.Source
                ? AlreadyDone<IFundingEvent>()
                : Refuse(Codes.Duplicate, $"There is already a funding source {register.Source.Id} with other terms. "
                    + $"Choose another ID.");
        if (!Capital.IsIn(register.Source, register.Currency)) return Refuse(Codes.Validation, $"The limits of this source are not in {register.Currency}, the project's currency. Add a source that is.");
        if (register.Source is { Tranche: Tranche.Senior, LeverageFactor: null })
            return Refuse(Codes.Validation, "A SENIOR funding source needs a leverageFactor, such as 2.5.");
        return Accept<IFundingEvent>(new FundingSourceRegistered(meta, Key, register.Source, register.Currency));
    }

    private Decision<IFundingEvent> SetStatus(SetSourceStatus set, Capital capital, EventMeta meta)
    {
        if (capital.Find(set.FundingId) is not { } source)
            return Refuse(Codes.NotFound, $"There is no funding source {set.FundingId} in this project.");
        if (source.Status == set.Status) return AlreadyDone<IFundingEvent>();
        return IsClosed
            ? Refuse(Codes.IllegalState, "The project's capital account is closed.")
            : Accept<IFundingEvent>(new SourceStatusChanged(meta, Key, set.FundingId, set.Status));
    }

    private Decision<IFundingEvent> Use(UseDeposits use, Capital capital, EventMeta meta)
    {
        if (use.Amount.Currency != capital.Currency || use.Amount.IsNegative)
            return Refuse(Codes.Validation,
                $"{use.Amount} cannot be entered here. Give an amount in {capital.Currency}.");
        return use.Amount == Balance.DepositsUsed
            ? AlreadyDone<IFundingEvent>()
            : Accept<IFundingEvent>(new DepositsUsed(meta, Key, Balance.DepositsUsed, use.Amount, use.On));
    }

    private Decision<IFundingEvent> Close(CloseAccount close, Capital capital, EventMeta meta)
    {
        if (IsClosed) return AlreadyDone<IFundingEvent>();
        if (!Balance.Reserved.IsZero || !Rows.Pending.IsEmpty || CashBacks.AreHeld || !Held.IsEmpty)
            return Refuse(Codes.IllegalState, "Some payments of this project are not finished. Confirm them or end "
                + "them first.");
        // Yield grows only while capital is in place: what is still owed to who got his back is the same on any day.
        var plan = Plan(close.On ?? DateOnly.FromDateTime(meta.At.UtcDateTime));
        var owed = capital.Senior + plan.SeniorYield;
        return owed.IsPositive && !close.AcceptLoss
            ? Refuse(Codes.IllegalState, $"Senior investors have not got {owed} back. Repay them first, or accept the "
                + $"loss (acceptLoss).")
            : Accept<IFundingEvent>(new AccountClosed(meta, Key, plan.Waterfall.ShortfallSenior));
    }

    private FundingAccount Applied(IFundingEvent @event) => @event switch
    {
        FundingSourceRegistered e => this with
        {
            Capital = (Capital ?? new Capital(e.Currency, ImmutableDictionary<string, Capital.Source>.Empty)).Register(e.Source),
            Balance = Balance ?? FundingBalance.Zero(e.Currency),
        },
        SourceStatusChanged e => this with { Capital = Capital!.With(e.FundingId, e.Status) },
        HeldRefundEvents.RefundHeld e => HeldRefunds.With(this, e.Row),
        HeldRefundEvents.RefundReleased e => HeldRefunds.Without(this, e.FundingKey),
        FundingRepaid e => FundingRowRules.Apply(HeldRefunds.Without(this, e.Row.Key), e),
        FundingAnnounced or FundingReceived or FundingUnmatched or FundingRejected or FundingReverted or ReceiptAttached =>
            FundingRowRules.Apply(this, @event),
        RefundProposed or RefundConfirmed or RefundRejected =>
            this with { OutOfOrder = OutOfOrderRefunds.Apply(OutOfOrder, @event) },
        ProposedEntryEvents.EntryProposed e =>
            this with { Proposed = Proposed.Add(new(Key, e.Row, e.Meta.By, e.Meta.At, e.Note)) },
        ProposedEntryEvents.EntryRejected e =>
            this with { Proposed = Proposed.RemoveAll(one => one.Row.Key == e.FundingKey) },
        DepositsUsed e => this with { Balance = Balance with { DepositsUsed = e.Amount } },
        MissingCashEvents.MissingCashNoted e =>
            this with { Missing = e.Difference.Plus(Missing?.Changes ?? []).PlusUses(Missing?.Uses ?? []) },
        MissingCashEvents.LostCashWrittenOff e =>
            this with { CostWriteOffs = [.. CostWriteOffs ?? [], new(e.On, e.LostCash)] },
        AccountClosed => this with
        {
            IsClosed = true,
            Capital = Capital!.Sources.Keys.Aggregate(Capital, (capital, id) => capital.With(id, FundingStatus.Inactive)),
        },
        CashBackReserved or CashBackReleased or CashBackPaid or CashBackReversed => CashBacks.Apply(this, @event),
        SeniorEvents.SeniorTermsSet or SeniorEvents.DayJudged or SeniorEvents.BreachWaived => this,
        _ => LoanMoneyRules.Apply(this, @event),
    };
}
