using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>The money side of a disbursed loan: a function of the contract and of dated facts. A fact dated before the day the
/// account stands at, and a fact taken back, make it compute everything again in date order; the same facts always give the
/// same account.</summary>
public sealed record LoanAccount
{
    public required LoanContract Contract { get; init; }

    /// <summary>Terms in force: the contract's until the loan is rescheduled.</summary>
    public required LoanTerms Terms { get; init; }

    public required DateOnly DisbursedOn { get; init; }
    public required DateOnly AnchorOn { get; init; }

    /// <summary>Late fees and penalty interest are posted up to the morning of this day.</summary>
    public required DateOnly AsOf { get; init; }

    public required ImmutableArray<Instalment> Instalments { get; init; }

    /// <summary>Level instalment or level principal in force.</summary>
    public required Money? Level { get; init; }

    /// <summary>Money above everything owed, also what went back to the borrower since.</summary>
    public required Money Credited { get; init; }

    public required Money CreditReturned { get; init; }

    /// <summary>The part of <see cref="CreditReturned"/> that was a refund of insurance.</summary>
    internal Money PremiumReturned => new(PremiumReturnedMinorUnits, Currency);

    private long PremiumReturnedMinorUnits { get; init; }

    /// <summary>Risk deposit collected, also what went back to the borrower since.</summary>
    public required Money Deposited { get; init; }

    public required Money DepositReturned { get; init; }

    /// <summary>What the borrower holds of a loan whose interest follows the balance.</summary>
    public required HeldBalance Held { get; init; }

    /// <summary>Payments count as the first release counted them: interest paid ahead was lost at a payoff. Journals of then replay so; the next payment
    /// of such a loan ends it, and puts the earlier ones right.</summary>
    public bool IsAsReleased { get; init; }

    /// <summary>What happened, in order of arrival but for <see cref="DayOrder"/>.</summary>
    public ImmutableList<AccountFact> Facts { get; init; } = [];

    public ImmutableList<DelinquencyPause> Pauses { get; init; } = [];

    /// <summary>The meetings of the borrower's group that came after a due date.</summary>
    public ImmutableList<GroupMeeting> Meetings { get; init; } = [];
    internal ImmutableList<DateOnly> CancelledMeetings { get; private init; } = [];
    internal ImmutableList<DateOnly> InsertedMeetings { get; private init; } = [];

    /// <summary>All days off among the facts of the last replay. A meeting must know the later ones in advance.
    /// </summary>
    internal ImmutableList<DateOnly> DaysOff { get; private init; } = [];

    /// <summary>Where the money of each standing payment went.</summary>
    public ImmutableDictionary<PaymentKey, RepaymentAllocation> Allocations { get; init; } =
        ImmutableDictionary<PaymentKey, RepaymentAllocation>.Empty;

    /// <summary>Instalments of earlier plans that stand before the plan in force.</summary>
    public int NumberOffset { get; init; }

    /// <summary>Instalments as planned; money before its time may have made them fewer since.</summary>
    public required int PlannedCount { get; init; }

    public int ScheduleVersion { get; init; } = 1;

    /// <summary>The account just before its newest plan; null while the loan has its first.</summary>
    internal LoanAccount? Replaced { get; init; }

    /// <summary>The due dates with which the plan in force began. Money ahead of time removes its last instalments.
    /// </summary>
    internal ImmutableArray<DateOnly> PlannedDueDates { get; init; } = [];

    /// <summary>Written off: nothing accrues any more.</summary>
    public bool IsStopped { get; init; }

    /// <summary>All instalments were due and a rest was waived.</summary>
    public bool IsRestWaived { get; init; }

    /// <summary>The waivers that count, in the order of their days.</summary>
    public ImmutableArray<LoanWaiver> Waivers { get; init; } = [];

    /// <summary>Penalties and interest that admins have waived.</summary>
    public Money Waived => WaivedOf(WaivedCharge.Penalty) + WaivedOf(WaivedCharge.Interest);

    public Money WaivedPrincipal => WaivedOf(WaivedCharge.Principal);

    /// <summary>The penalties that were paid when the borrower last owed nothing that was due.</summary>
    internal long PenaltiesCaughtUpMinorUnits { get; init; }

    /// <summary>Late charges have left a later instalment short, so the loan must be counted again.</summary>
    internal bool IsPyramiding { get; init; }

    /// <summary>A <see cref="ShortPayoff"/> has got the rebate of the plan in force.</summary>
    internal bool HasEarnedRebate { get; init; }

    /// <summary>A <see cref="ShortPayoff"/> has got no rebate, so the loan must be counted again.</summary>
    internal bool HasMissedRebate { get; init; }

    /// <summary>That of the last prepayment under the plan in force.</summary>
    internal InstalmentCeiling? Ceiling { get; init; }

    /// <summary>A prepayment before <see cref="LoanContract.RaisesUntil"/> has raised an instalment.</summary>
    internal bool HasRaisedInstalment { get; init; }

    /// <summary>The day of the last payment by a guarantor; null if there is none.</summary>
    internal DateOnly? BackedOn { get; init; }

    internal ImmutableDictionary<int, UnearnedRefunds> Guarantors { get; init; } = [];
    internal Money Unearned => UnearnedRefunds.Sum(this, refunds => refunds.Owed);

    public Currency Currency => Contract.Amount.Currency;
    public Money Zero => Money.Zero(Currency);

    /// <summary>Principal, interest and fees; penalties come on top.</summary>
    public Money Commitment => Sum(one => one.Principal + one.Interest + one.Fee);

    public Money Penalties => Sum(one => one.Penalty);

    /// <summary>Interest that became principal, or will by the plan.</summary>
    public Money Capitalised => Money.Max(Zero, Sum(one => one.Principal) + WaivedPrincipal - Contract.Principal);

    /// <summary>What the cap is about: all interest and all penalties, paid or not.</summary>
    public Money Cost => Sum(one => one.Interest + one.Penalty) + Capitalised;

    /// <summary>What the cap still allows.</summary>
    internal Money CostLeft => Contract.CostMax - Cost - Waived + (Contract.HasEarlierRules ? Capitalised : Zero);

    public Money Repaid => Sum(one => one.Paid);
    public Money Outstanding => Sum(one => one.Outstanding) + OverdrawnUnpaid;
    public Money OutstandingPrincipal => Sum(one => one.UnpaidPrincipal);
    public bool IsRepaid => Outstanding.IsZero;

    /// <summary>Money above everything owed; belongs to the borrower.</summary>
    public Money CreditBalance => Money.Max(Zero, SignedCredit);

    internal Money SignedCredit => Credited + this.PremiumRefund - CreditReturned - CashBackOwed + Unearned;

    /// <summary>Deposit that is held for the borrower.</summary>
    public Money RiskDeposit => Money.Max(Zero, Deposited - DepositReturned);

    /// <summary>Credit that went back to the borrower and is owed again, since the payment it came from was taken back.</summary>
    internal Money CreditOverdrawn => Money.Max(Zero, -SignedCredit);

    private Money DepositOverdrawn => Money.Max(Zero, DepositReturned - Deposited);

    /// <summary>What went back to the borrower and is owed again. The funds lack it also when nobody asks for it any more.</summary>
    public Money Overdrawn => CreditOverdrawn + DepositOverdrawn;

    private Money OverdrawnUnpaid => IsRestWaived && IsWithinTolerance(Overdrawn) ? Zero : Overdrawn;

    /// <summary>The first day at whose end nothing else was owed, which is when it is due: payments reach it last.</summary>
    public DateOnly? OverdrawnDueOn { get; private init; }

    /// <summary>The due day that a reversed payment had ended. The end of the next day restores it.</summary>
    private DateOnly? WasOverdrawnDueOn { get; init; }

    internal DateOnly? OverdrawnSince => OverdrawnDueOn ?? WasOverdrawnDueOn;

    public DateOnly EndsOn => Instalments[^1].PayBy;

    /// <summary>Instalments follow the balance and are computed again when money comes early.</summary>
    internal bool IsRecalculating => !Terms.IsFixedPlan && !IsStopped;

    public bool IsImported => Contract.Opening is not null;

    /// <summary>From then on payments count: the day of the payout, or on which the loan was imported.</summary>
    public DateOnly BeganOn => Contract.Opening?.On ?? DisbursedOn;

    public static LoanAccount Open(LoanContract contract, DateOnly disbursedOn, DateOnly? anchorOn = null)
    {
        if (contract.Opening is { } opening) return ImportedAccount.Of(contract, disbursedOn, opening).Planned();
        var schedule = RepaymentSchedule.Of(contract, disbursedOn, anchorOn);
        var none = Money.Zero(contract.Amount.Currency);
        return new LoanAccount
        {
            Contract = contract, IsAsReleased = contract.IsAsReleased, Terms = contract.Terms, DisbursedOn = disbursedOn, AnchorOn = anchorOn ?? disbursedOn, AsOf = disbursedOn,
            Instalments = [.. schedule.Rows.Select(row => Instalment.Of(row))], PlannedCount = schedule.Rows.Length,
            Level = schedule.Level, Held = HeldBalance.Of(disbursedOn, contract.Principal, none, contract.InterestMax), Credited = none, CreditReturned = none, Deposited = none, DepositReturned = none,
        }.Planned();
    }

    /// <summary>Moves to the morning of a later day and posts what being late cost until then; earlier days change nothing.</summary>
    public LoanAccount AdvanceTo(DateOnly day) => day <= AsOf ? this : (IsStopped ? this : LateCharges.Post(this, day)) with { AsOf = day };

    /// <summary>Adds a fact; one dated before <see cref="AsOf"/> replays the loan from that day.</summary>
    public LoanAccount Add(AccountFact fact) =>
        Insert(fact is AccountFact.Repaid paid ? paid with { OverdrawnDueOn = OverdrawnSince } : fact);

    private LoanAccount Insert(AccountFact fact) =>
        fact.IsInDayOrder && DayOrder.PlaceOf(this, fact) is { } place ? Replay(Facts.Insert(place, fact), Pauses)
        : fact.On < AsOf ? Replay(Facts.Add(fact), Pauses)
        : AdvanceTo(fact.On).Apply(fact).WithOverdrawnDue(OverdrawnDueOn) with { Facts = Facts.Add(fact) };

    /// <summary>The same loan with every payment counted by today's rules.</summary>
    public LoanAccount Corrected() => IsAsReleased ? (this with { IsAsReleased = false }).Replay(Facts, Pauses) : this;

    /// <summary>The same loan without the earlier rules of its contract.</summary>
    public LoanAccount Recounted() => Contract.HasEarlierRules
        ? (this with { IsAsReleased = false, Contract = Contract with { HasEarlierRules = false } })
            .Replay(Facts, Pauses)
        : this;

    /// <summary>The same loan, in which no late charge has made a later instalment late.</summary>
    public LoanAccount WithoutPyramiding() =>
        (this with { Contract = Contract with { AllowsPyramiding = false } }).Replay(Facts, Pauses);

    /// <summary>The same loan, in which a <see cref="ShortPayoff"/> earns the rebate.</summary>
    public LoanAccount WithMissedRebate() =>
        (this with { Contract = Contract with { ShortPayoffs = ShortPayoffRule.RestDueLast } }).Replay(Facts, Pauses);

    /// <summary>The same loan as if it had never been written off.</summary>
    public LoanAccount Resumed() => Replay(Facts.RemoveAll(fact => fact is AccountFact.WrittenOff), Pauses);

    /// <summary>Takes a payment back as if it had never come, and replays the loan.</summary>
    public LoanAccount Reverse(PaymentKey payment)
    {
        var reversed = Facts.OfType<AccountFact.Repaid>().Where(fact => fact.Payment == payment).ToList();
        var dueOn = reversed.Select(fact => fact.OverdrawnDueOn).Append(WasOverdrawnDueOn).Min();
        return (this with { WasOverdrawnDueOn = dueOn }).Replay(Facts.RemoveRange(reversed), Pauses);
    }

    /// <summary>Takes back that money went back to the borrower.</summary>
    public LoanAccount ReverseReturn(PaymentKey payment) =>
        Replay(Facts.RemoveAll(fact => fact is AccountFact.Returned { Payment: var returned } && returned == payment), Pauses);

    /// <summary>Takes a waiver back as if it had never been made.</summary>
    public LoanAccount UndoWaiver(int number) =>
        Replay(Facts.RemoveAll(fact => fact is AccountFact.Waived waived && waived.Number == number), Pauses);

    internal LoanAccount WithoutFee(PaymentKey bounced) =>
        Replay(Facts.RemoveAll(fact => fact is AccountFact.Charged fee && fee.Payment == bounced), Pauses);

    public Money WaivedOf(WaivedCharge charge) =>
        Waivers.Aggregate(Zero, (sum, one) => one.Charge == charge ? sum + one.Applied : sum);

    /// <summary>Days inside a pause no longer count as late; the loan is replayed.</summary>
    public LoanAccount Pause(DelinquencyPause pause) => Replay(Facts, Pauses.Add(pause));

    public LoanAccount WithMeeting(GroupMeeting meeting) =>
        (this with { Meetings = Meetings.Add(meeting) }).Replay(Facts, Pauses);

    internal LoanAccount WithMeetings(ImmutableList<DateOnly> cancelled, ImmutableList<DateOnly> inserted) =>
        (this with { CancelledMeetings = cancelled, InsertedMeetings = inserted }).Replay(Facts, Pauses);

    internal LoanAccount Under(LoanContract contract) => (this with { Contract = contract }).Replay(Facts, Pauses);

    public LoanAccount WithDayOff(AccountFact.DayOff off) =>
        Meetings.IsEmpty ? Add(off) : AdvanceTo(off.On).Replay(Facts.Add(off), Pauses);

    internal LoanAccount AsItWasOn(DateOnly day) =>
        day >= AsOf ? this : (this with { AsOf = day }).Replay(Facts.RemoveAll(fact => fact.On > day), Pauses);

    public LoanAccount UndoPause(DelinquencyPause pause) => Replay(Facts, Pauses.Remove(pause));

    public LoanAccount UndoPlan() =>
        Replay(Facts.RemoveAt(Facts.FindLastIndex(fact => fact is AccountFact.Rescheduled)), Pauses);

    /// <summary>What went back to the borrower and is owed again is due on a day, as long as nothing else is owed and it is more than the tolerance.</summary>
    internal LoanAccount WithOverdrawnDue(DateOnly? on) => !IsWithinTolerance(Overdrawn) && Overdrawn == Outstanding
        ? this with { OverdrawnDueOn = on }
        : this with { OverdrawnDueOn = null, WasOverdrawnDueOn = null };

    public Arrears ArrearsOn(DateOnly asOf) => Arrears.Of(AdvanceTo(asOf), asOf);

    /// <summary>What settles the loan on a day, and completes its deposit.</summary>
    public Money PayoffOn(DateOnly on)
    {
        var account = Corrected().AdvanceTo(on);
        if (Recounting.MayMatter(account)) account = account.Recounted();
        if (account.IsPyramiding) account = account.WithoutPyramiding();
        if (account.HasMissedRebate) account = account.WithMissedRebate();
        account = RaisedInstalments.Ended(account);
        return Payoff.Of(account, on) + account.DepositUnpaid - account.DepositOverdrawn;
    }

    /// <summary>
    /// The one meaning of late, for days past due, late fees, cash-back, credit histories and reports: how many days more of an instalment
    /// than the tolerance is unpaid, or was, without pauses and the days of tolerance.
    /// </summary>
    public int DaysPastDue(Instalment one, DateOnly asOf)
    {
        var until = one.PaidOn ?? (IsBeyondTolerance(one) ? asOf : one.PayBy);
        return one.Total.IsZero || until <= one.PayBy || until <= this.OnTimeUntil(one)
            ? 0
            : Math.Max(0, this.DaysLate(one.PayBy, until) - Contract.Terms.ToleranceDays);
    }

    /// <summary>Every instalment was paid on time, and no new plan, guarantor or waiver of principal was needed.
    /// </summary>
    public bool IsOnTime => ScheduleVersion == 1 && BackedOn is null && WaivedPrincipal.IsZero
        && Instalments.All(one => DaysPastDue(one, AsOf) == 0);

    internal DateOnly LastPaidOn => Facts.OfType<AccountFact.Repaid>().Max(paid => (DateOnly?)paid.On) ?? AsOf;

    internal AccountFact.WrittenOff? WriteOff => IsStopped ? Facts.OfType<AccountFact.WrittenOff>().Last() : null;

    /// <summary>The newest plan; null while the loan has its first.</summary>
    public AccountFact.Rescheduled? NewPlan =>
        ScheduleVersion == 1 ? null : Facts.OfType<AccountFact.Rescheduled>().Last();

    /// <summary>Three instalments in a row of the plan in force were paid on time, or the loan is repaid.</summary>
    public bool IsPlanKept => Curing.PlanKeptOn(this) is not null || IsRepaid;

    /// <summary>What the borrower gets back for having paid everything on time; nothing before the loan is repaid.</summary>
    public Money CashBack => IsRepaid ? CashBackEarned : Zero;

    /// <summary>Cash-back that the borrower has got. It is no dated fact, because its day changes nothing.</summary>
    internal long CashBackPaidMinorUnits { get; init; }

    /// <summary>Cash-back that was paid and is no longer earned. It is owed again, like a refund.</summary>
    public Money CashBackOwed => CashBackPaidMinorUnits == 0 || Contract.HasEarlierCashBack
        ? Zero
        : Money.Max(Zero, new Money(CashBackPaidMinorUnits, Currency) - CashBackEarned);

    private Money CashBackEarned =>
        Instalments.All(one => one.IsSettled) && IsOnTime ? Contract.CashBackFor(Repaid) : Zero;

    /// <summary>What is due of the deposit on a day and not paid; it comes in equal parts with the instalments.</summary>
    public Money DepositDueOn(DateOnly on)
    {
        if (IsStopped) return Zero;
        var count = Instalments.Count(one => one.DueOn <= on);
        var due = IsAsReleased ? new Rational(count, Instalments.Length) : on >= EndsOn ? Rational.One : new Rational(count, PlannedCount);
        var part = Contract.RiskDeposit.Exact() * due;
        return Money.Max(Zero, (Contract.Multiple == 1 ? part.RoundTo(Currency, RoundingMode.Down) : Contract.Terms.Fix(part, Currency)) - Deposited);
    }

    internal Money DepositUnpaid => IsStopped ? DepositOverdrawn : Contract.RiskDeposit - Deposited;

    /// <summary>What instalments leave unpaid once all are due, if it is within the tolerance, and what is owed again, if that is, too.</summary>
    internal Money StrandedRest(DateOnly on) =>
        on >= EndsOn && Outstanding - OverdrawnUnpaid is var rest && IsWithinTolerance(rest) ? rest + (IsWithinTolerance(Overdrawn) ? OverdrawnUnpaid : Zero) : Zero;

    internal bool IsBeyondTolerance(Instalment one) => !one.IsCovered && !IsWithinTolerance(one.Outstanding);

    internal bool IsWithinTolerance(Money sum) => sum.MinorUnits <= Contract.Terms.ToleranceMinorUnits;

    internal Money Sum(Func<Instalment, Money> part) => Instalments.Aggregate(Zero, (sum, one) => sum + part(one));

    private LoanAccount Replay(ImmutableList<AccountFact> facts, ImmutableList<DelinquencyPause> pauses)
    {
        var account = Open(Contract, DisbursedOn, AnchorOn) with
        {
            Pauses = pauses, IsAsReleased = IsAsReleased, CashBackPaidMinorUnits = CashBackPaidMinorUnits,
            Meetings = Meetings, CancelledMeetings = CancelledMeetings, InsertedMeetings = InsertedMeetings,
            DaysOff = Meetings.IsEmpty ? [] : [.. facts.OfType<AccountFact.DayOff>().Select(off => off.On)],
        };
        // OrderBy is stable: facts of one day keep their order of arrival.
        foreach (var fact in facts.OrderBy(fact => fact.On)) account = account.AdvanceTo(fact.On).Apply(fact);
        account = account.AdvanceTo(AsOf) with { Facts = facts, WasOverdrawnDueOn = WasOverdrawnDueOn };
        return account.WithOverdrawnDue(OverdrawnDueOn);
    }

    private LoanAccount Apply(AccountFact fact) => fact switch
    {
        AccountFact.Repaid repaid => Pyramiding.Prevent(UnearnedRefunds.Pay(this, repaid), fact.On),
        AccountFact.Returned { IsDeposit: true } returned => this with { DepositReturned = DepositReturned + returned.Amount },
        AccountFact.Returned returned => UnearnedRefunds.Refunded(this, returned) with
        {
            CreditReturned = CreditReturned + returned.Amount,
            PremiumReturnedMinorUnits = PremiumReturnedMinorUnits + (returned.Premium?.MinorUnits ?? 0),
        },
        AccountFact.Rescheduled rescheduled => Rescheduling.Apply(this, rescheduled).Planned() with
        {
            PenaltiesCaughtUpMinorUnits = Sum(one => one.PaidPenalty).MinorUnits,
            Replaced = this,
            Ceiling = null,
        },
        // No instalment is waived when a payment was taken back since: then more than a rest is unpaid.
        AccountFact.RestWaived when StrandedRest(fact.On).IsZero => this with { IsRestWaived = true },
        AccountFact.RestWaived => this with { IsRestWaived = true, Instalments = [.. Instalments.Select(one => one.ReducedToPaid(fact.On))] },
        AccountFact.WrittenOff when Contract.HasEarlierRules => this with { IsStopped = true },
        AccountFact.WrittenOff => Payoff.Freeze(this, fact.On) with { IsStopped = true },
        AccountFact.Waived waived => Pyramiding.Prevent(Waiver.Apply(this, waived), fact.On),
        AccountFact.RefundWrittenOff lost => UnearnedRefunds.WriteOff(this, lost),
        AccountFact.Charged fee => BounceFees.Apply(this, fee),
        AccountFact.DayOff off => this with
        {
            Instalments = [.. Instalments.Select(one => one.PayBy == off.On
                ? one with { Period = one.Period with { MovedTo = off.NextOn } }
                : one)],
        },
        _ => throw new UnreachableException(fact.GetType().Name),
    };

    internal const int InstalmentsToCure = 3;
}
