using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Actors.Books;

/// <summary>
/// Compares what one loan, its payments and its project's funding account have stored of the same money, payment by
/// payment. The account's sums are those of its loans, so they agree if every loan does.
/// </summary>
public sealed class MoneyComparison
{
    private readonly Dictionary<(PaymentKey? Payment, MoneyItem Item), MoneyDifference> _sums = [];
    private readonly List<MoneyDifference> _differences = [];
    private readonly List<OpenMoneyStep> _open = [];
    private readonly ProjectKey _project;
    private readonly LoanKey _loan;

    /// <param name="project">The loan's project.</param>
    /// <param name="loan">The loan's key.</param>
    /// <param name="events">Those that <see cref="LoanOf"/> gives to this loan, and all later ones of the loan and of
    /// its payments; oldest first.</param>
    public MoneyComparison(ProjectKey project, LoanKey loan, IReadOnlyList<StoredEvent> events)
    {
        (_project, _loan) = (project, loan);
        var own = events.Where(one => one.Event is ILoanEvent).ToList();
        var state = Replay(own);
        var payments = events.Where(one => one.Event is IPaymentEvent).GroupBy(one => one.Entity)
            .Select(all => all.Aggregate(Payment.Empty(all.Key), (paid, one) => paid.Apply((IPaymentEvent)one.Event)))
            .ToList();
        CountLoan(own.Select(one => one.Event), state);
        payments.ForEach(CountPayment);
        CountFunds(events.Select(one => one.Event));

        if (state?.PendingStep is { } step) _open.Add(new(project, loan, null, step.Name));
        foreach (var payment in payments)
            if (payment.PendingStep is { } next) _open.Add(new(project, loan, payment.Key, next.Name));
        // One difference is enough for a payment: its parts differ if its amount does.
        _differences.AddRange(_sums.Values.Where(sum => !sum.Agrees && IsSettled(sum, state))
            .OrderBy(sum => sum.Item).DistinctBy(sum => sum.Payment ?? (object)sum.Item)
            .Select(sum => sum with
            {
                Missing = own is [] ? "loan"
                    : sum.Payment is { } key && !payments.Exists(one => one.Key == key) ? "payment" : null,
            }));
    }

    public IReadOnlyList<MoneyDifference> Differences => _differences;

    /// <summary>Steps that the node still has to take. The money that they move is not compared.</summary>
    public IReadOnlyList<OpenMoneyStep> Open => _open;

    /// <summary>Whose money the first event of a loan or payment, or an event of a funding account, is about.</summary>
    public static (ProjectKey Project, LoanKey Loan)? LoanOf(IDomainEvent @event) => @event switch
    {
        LoanEvents.ApplicationReceived e => (e.Application.ProjectKey, e.LoanKey),
        LoanEvents.LoanImported e => (e.Application.ProjectKey, e.LoanKey),
        PaymentEvents.PaymentAdded e => (e.Facts.ProjectKey, e.Facts.LoanKey),
        FundingEvents.FundsReserved e => (e.ProjectKey, e.LoanKey),
        FundingEvents.ReservationReleased e => (e.ProjectKey, e.LoanKey),
        FundingEvents.FundsDisbursed e => (e.ProjectKey, e.LoanKey),
        FundingEvents.DisbursementReversed e => (e.ProjectKey, e.LoanKey),
        FundingEvents.LentNoted e => (e.ProjectKey, e.LoanKey),
        FundingEvents.CollectionRegistered e => (e.ProjectKey, e.LoanKey),
        FundingEvents.CollectionReallocated e => (e.ProjectKey, e.LoanKey),
        FundingEvents.CollectionReversed e => (e.ProjectKey, e.LoanKey),
        FundingEvents.CashBackPaid e => (e.ProjectKey, e.LoanKey),
        FundingEvents.CashBackReversed e => (e.ProjectKey, e.LoanKey),
        FundingEvents.OverdrawnNoted e => (e.ProjectKey, e.LoanKey),
        _ => null,
    };

    /// <summary>Null if its events contradict each other, which is a difference.</summary>
    private Loan? Replay(List<StoredEvent> events)
    {
        var loan = Loan.Empty(events is [var first, ..] ? first.Entity : default);
        foreach (var stored in events)
            try { loan = loan.Apply((ILoanEvent)stored.Event); }
            // The rules trust their history, so one with a gap or a repeat can fail in any way.
            catch (Exception fault) when (fault is not OutOfMemoryException)
            {
                _differences.Add(new(_project, _loan, null, MoneyItem.History) { Event = stored.Seq });
                return null;
            }
        return loan;
    }

    private bool IsSettled(MoneyDifference sum, Loan? loan) => sum switch
    {
        { Payment: null } => loan is not null && _open is [],
        _ when _open.Exists(step => step.Payment == sum.Payment) => false,
        { Item: MoneyItem.Collected or MoneyItem.Principal } =>
            loan is not null && !loan.Notices.Exists(notice => notice.Moved?.PaymentKey == sum.Payment),
        _ => true,
    };

    /// <summary>Amounts are taken from the events, so that a loan that cannot be replayed has them too.</summary>
    private void CountLoan(IEnumerable<IDomainEvent> events, Loan? loan)
    {
        Money? payout = null;
        var charges = loan?.Contract?.ChargesOf();
        foreach (var @event in events)
            switch (@event)
            {
                case LoanEvents.LoanDisbursed e:
                    Add(e.PaymentKey, MoneyItem.Payout, payout = e.Amount + charges ?? e.Amount);
                    break;
                case LoanEvents.DisbursementReversed e: Add(e.PaymentKey, MoneyItem.Payout, -payout); break;
                case LoanEvents.RepaymentRegistered e: Add(e.PaymentKey, MoneyItem.Repayment, e.Amount); break;
                case LoanEvents.RecoveryReceived e: Add(e.PaymentKey, MoneyItem.Repayment, e.Amount); break;
                case LoanEvents.RepaymentReversed e: Add(e.PaymentKey, MoneyItem.Repayment, -e.Amount); break;
                case LoanEvents.MoneyReturned e: Add(e.PaymentKey, ItemOf(e.Direction), e.Amount); break;
                case LoanEvents.ReturnReversed e: Add(e.PaymentKey, ItemOf(e.Direction), -e.Amount); break;
            }
        Add(null, MoneyItem.Reserved, loan?.Status == LoanStatus.Approved ? loan.Contract!.Outlay : null);
        Add(null, MoneyItem.Imported, loan?.Contract?.Opening?.Principal);
        if (loan?.Account is not { } account) return;
        Add(null, MoneyItem.OwedAgain, account.OverdrawnOfFunds);
        Add(null, MoneyItem.CashBackOwed, account.CashBackOwed);
        foreach (var (payment, allocation) in account.Allocations)
        {
            Add(payment, MoneyItem.Collected, allocation.Allocated);
            Add(payment, MoneyItem.Principal, PrincipalOf(allocation));
        }

        void Add(PaymentKey? payment, MoneyItem item, Money? amount) =>
            Count(payment, item, amount, sum => sum with { InLoan = sum.InLoan + amount });
    }

    private void CountPayment(Payment payment)
    {
        if (payment is not { Status: PaymentStatus.Confirmed, Facts: { } facts }) return;
        Add(ItemOf(facts.Direction), facts.Amount + facts.Charges ?? facts.Amount);
        if (payment.Allocation is not { } allocation) return;
        Add(MoneyItem.Collected, allocation.Allocated);
        Add(MoneyItem.Principal, PrincipalOf(allocation));

        void Add(MoneyItem item, Money amount) =>
            Count(payment.Key, item, amount, sum => sum with { InPayment = sum.InPayment + amount });
    }

    /// <summary>Adds up events as the account's balance does, which counts a repeated one twice.</summary>
    private void CountFunds(IEnumerable<IDomainEvent> events)
    {
        var (isReleased, cashBackOwed) = (false, (Money?)null);
        foreach (var @event in events)
            switch (@event)
            {
                case FundingEvents.FundsReserved e: Add(null, MoneyItem.Reserved, e.Amount); break;
                case FundingEvents.ReservationReleased e:
                    Add(null, MoneyItem.Reserved, -e.Amount);
                    isReleased = true;
                    break;
                case FundingEvents.FundsDisbursed e:
                    Add(e.PaymentKey, MoneyItem.Payout, e.Amount);
                    Add(null, MoneyItem.Reserved, -e.Amount);
                    break;
                case FundingEvents.DisbursementReversed e:
                    Add(e.PaymentKey, MoneyItem.Payout, -e.Amount);
                    Add(null, MoneyItem.Reserved, isReleased ? null : e.Amount);
                    break;
                case FundingEvents.LentNoted e: Add(null, MoneyItem.Imported, e.Amount); break;
                case FundingEvents.CollectionRegistered e: Collect(e.PaymentKey, e.Parts, isTakenBack: false); break;
                case FundingEvents.CollectionReversed e: Collect(e.PaymentKey, e.Parts, isTakenBack: true); break;
                case FundingEvents.CollectionReallocated e:
                    Collect(e.PaymentKey, e.From, isTakenBack: true);
                    Collect(e.PaymentKey, e.Parts, isTakenBack: false);
                    break;
                case FundingEvents.CashBackPaid e: Add(e.PaymentKey, MoneyItem.CashBack, e.Amount); break;
                case FundingEvents.CashBackReversed e: Add(e.PaymentKey, MoneyItem.CashBack, -e.Amount); break;
                case FundingEvents.OverdrawnNoted e:
                    Add(null, MoneyItem.OwedAgain, e.Amount - e.From);
                    cashBackOwed = e.CashBack;
                    break;
            }
        Add(null, MoneyItem.CashBackOwed, cashBackOwed);

        void Collect(PaymentKey payment, CollectedParts parts, bool isTakenBack)
        {
            var all = parts.Principal + parts.Interest + parts.Fee + parts.Penalty;
            Add(payment, MoneyItem.Collected, isTakenBack ? -all : all);
            Add(payment, MoneyItem.Principal, isTakenBack ? -parts.Principal : parts.Principal);
        }

        void Add(PaymentKey? payment, MoneyItem item, Money? amount) =>
            Count(payment, item, amount, sum => sum with { InFunds = sum.InFunds + amount });
    }

    private void Count(PaymentKey? payment, MoneyItem item, Money? amount, Func<MoneyDifference, MoneyDifference> add)
    {
        if (amount is not { Currency: var currency }) return;
        var zero = Money.Zero(currency);
        _sums[(payment, item)] = add(_sums.GetValueOrDefault((payment, item)) ?? new(_project, _loan, payment, item)
        {
            InLoan = zero,
            InPayment = payment is null ? null : zero,
            // Credit and deposits are the borrower's, so the account has only the project's part of a repayment.
            InFunds = item is MoneyItem.Repayment or MoneyItem.Refund or MoneyItem.DepositReturn ? null : zero,
        });
    }

    private static Money PrincipalOf(RepaymentAllocation allocation) =>
        allocation.Lines.Aggregate(Money.Zero(allocation.Credited.Currency), (sum, line) => sum + line.Principal);

    private static MoneyItem ItemOf(PaymentDirection direction) => direction switch
    {
        PaymentDirection.Disbursement => MoneyItem.Payout,
        PaymentDirection.Repayment => MoneyItem.Repayment,
        PaymentDirection.CashBack => MoneyItem.CashBack,
        PaymentDirection.Refund => MoneyItem.Refund,
        _ => MoneyItem.DepositReturn,
    };
}
