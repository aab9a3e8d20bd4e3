using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Simulation;

/// <summary>What must hold of project p1, its loans, funds and payments whenever nothing is on its way.</summary>
internal sealed class MoneyInvariants(SimulatedNode node, SimulatedPeople people)
{
    private static readonly LoanStatus[] Lent = [LoanStatus.Approved, LoanStatus.Disbursed, LoanStatus.Defaulted];

    private Project Project => node.State<Project>(Id)!;
    private FundingAccount Funds => node.State<FundingAccount>(Account)!;
    private List<Loan> Loans => [.. States<Loan>().Where(loan => loan.Status is not null)];
    private List<Payment> Payments => [.. States<Payment>().Where(payment => payment.Facts is not null)];
    private Money CashBackOwed => Sum(Loans, loan => loan.Account?.CashBackOwed ?? Kes(0));

    public void Check()
    {
        ProjectLimitsHold();
        FundsMatchLoans();
        RepaymentsMatchPayments();
        ReturnsMatchPayments();
        MoneyHandedOverCounts();
        WhatBouncedIsBooked();
        IncomeIsWhatBorrowersPaidBeyondTheirLoans();
        ProofsAreUsedOnce();
        WhatWasAcknowledgedHappened();
        ReplayGivesTheSame();
    }

    /// <summary>A project lends within its limits, and no amount is held for a loan that is not there.</summary>
    private void ProjectLimitsHold()
    {
        var lent = Sum(Loans.Where(loan => Lent.Contains(loan.Status!.Value) && !HasEndedBefore(loan)), loan =>
            loan.Contract!.Amount);
        Assert.True(lent <= Project.Offer!.Amount, $"{lent} lent of {Project.Offer.Amount}.");
        Assert.Equal(Sum(Loans.Where(loan => loan.Status != LoanStatus.Cancelled), loan => loan.Contract!.Amount), Project.Loans.Used);
    }

    private bool HasEndedBefore(Loan loan) => node.Entities.Single(one => one.Key == loan.Id).Value.Events
        .Any(@event => @event is LoanEvents.LoanRepaid or LoanEvents.LoanWrittenOff);

    /// <summary>No balance is negative, only approved loans hold funds, and each payment counts once.</summary>
    private void FundsMatchLoans()
    {
        Assert.False(Funds.Balance.Available.IsNegative, $"{Funds.Balance.Available} available.");
        Assert.False(Funds.Balance.Income.IsNegative, $"{Funds.Balance.Income} income.");
        AssertSame(Loans.Where(loan => loan.Status == LoanStatus.Approved).Select(loan => $"{loan.Key} {loan.Contract!.Payout}"),
            Funds.Loans.Held.Select(held => $"{held.Key} {held.Value}"), "held");
        Assert.Equal(Sum(Funds.Loans.Held.Values, held => held), Funds.Balance.Reserved);
        AssertSame(Loans.Where(loan => loan.Disbursement is not null).Select(loan => $"{loan.Disbursement!.PaymentKey} {loan.Key} {loan.Disbursement.Amount}"),
            Funds.Loans.Payouts.Where(one => !one.Value.IsReversed).Select(one => $"{one.Key} {one.Value.Loan} {one.Value.Amount}"), "paid out");
        AssertSame(Loans.Where(loan => loan.Disbursement is not null).Select(loan => loan.Disbursement!.PaymentKey.Value),
            Confirmed(PaymentDirection.Disbursement).Select(payment => payment.Id.Key), "payouts");
    }

    /// <summary>Money in is allocated or credited, in loans and in funds alike.</summary>
    private void RepaymentsMatchPayments()
    {
        var confirmed = Confirmed(PaymentDirection.Repayment).ToList();
        foreach (var loan in Loans.Where(loan => loan.Account is not null))
        {
            var account = loan.Account!;
            var own = confirmed.Where(payment => payment.Facts!.LoanKey == loan.Key).ToList();
            AssertSame(own.Select(payment => payment.Id.Key), account.Allocations.Keys.Select(key => key.Value), $"repayments of {loan.Key}");
            AssertSame(account.Allocations.Select(one => $"{one.Key} {Print(one.Value)}"),
                own.Select(payment => $"{payment.Id.Key} {Print(payment.Allocation!)}"), $"allocations of {loan.Key}");
            Assert.Equal(Sum(account.Allocations.Values, allocation => allocation.Allocated), account.Repaid);
            Assert.Equal(Sum(own, payment => payment.Facts!.Amount), account.Repaid + account.Credited + account.Deposited);
            Assert.Equal(loan.Status is LoanStatus.Repaid, account.IsRepaid && loan.Status is not LoanStatus.WrittenOff);
        }
        AssertSame(confirmed.Select(payment => $"{payment.Id.Key} {Parts(payment.Allocation!)}"), Funds.Loans.Collections
            .Where(one => !one.Value.IsReversed).Select(one => $"{one.Key} {one.Value.Parts}"), "collected");
        var parts = Funds.Loans.Collections.Values.Where(one => !one.IsReversed).Select(one => one.Parts).ToList();
        Assert.Equal(Sum(parts, part => part.Principal), Funds.Balance.RepaidPrincipal);
        Assert.Equal(Sum(parts, part => part.Interest + part.Fee + part.Penalty), Funds.Balance.Collected);
    }

    /// <summary>What went back to borrowers did so once, and only cash-back through the funds.</summary>
    private void ReturnsMatchPayments()
    {
        PaymentDirection[] back = [PaymentDirection.CashBack, PaymentDirection.Refund, PaymentDirection.DepositReturn];
        AssertSame(Loans.SelectMany(loan => loan.Returns.Values.Where(one => !one.IsReversed)).Select(one => $"{one.PaymentKey} {one.Direction} {one.Amount}"),
            back.SelectMany(Confirmed).Select(payment => $"{payment.Id.Key} {payment.Facts!.Direction} {payment.Facts.Amount}"), "given back");
        foreach (var account in Loans.Select(loan => loan.Account).OfType<LoanAccount>())
        {
            var returned = account.Facts.OfType<AccountFact.Returned>().ToList();
            Assert.Equal(Sum(returned, one => one.Amount), account.CreditReturned + account.DepositReturned);
        }
        var asked = Payments.Where(payment => payment.Facts!.Direction == PaymentDirection.CashBack).ToList();
        var wanted = asked.Where(payment => payment.Status is PaymentStatus.Pending or PaymentStatus.Confirmed)
            .Select(payment => $"{payment.Id.Key} {payment.Facts!.Amount} {(payment.Status == PaymentStatus.Pending ? CashBackState.Held : CashBackState.Paid)}");
        var counted = Funds.CashBacks.ByPayment.Where(one => one.Value.State is CashBackState.Held or CashBackState.Paid).ToList();
        AssertSame(wanted, counted.Select(one => $"{one.Key} {one.Value.Amount} {one.Value.State}"), "cash-backs");
        Assert.Equal(Sum(counted, one => one.Value.Amount) - CashBackOwed, Funds.Balance.CashBackOut);
    }

    /// <summary>Who entered the right code, or the bank's reference, has handed the money over: it is in the loan until it is taken back.</summary>
    private void MoneyHandedOverCounts()
    {
        foreach (var payment in Payments.Where(payment => payment.Facts!.Direction != PaymentDirection.Repayment))
        {
            var last = node.Entities.First(one => one.Key == payment.Id).Value.Events
                .LastOrDefault(e => e is PaymentEvents.ConfirmationBegun or PaymentEvents.ConfirmationRefused);
            Assert.True(last is not PaymentEvents.ConfirmationBegun || payment.Status is PaymentStatus.Confirmed or PaymentStatus.Reversed,
                $"{payment.Id} of {payment.Facts!.Amount} was handed over and is {payment.Status}.");
        }
    }

    /// <summary>A cheque that bounces and a transfer that goes back are facts, whatever became of the money.</summary>
    private void WhatBouncedIsBooked() => Assert.DoesNotContain(people.Heard, heard =>
        heard is (PaymentCommands.ReversePayment or FundingCommands.Revert, Replies.Refused { Refusal.Code: Codes.InsufficientFunds }));

    /// <summary>Interest, fees and penalties, and what came back as principal beyond the payout: a fee kept back or lent, interest that became principal.</summary>
    private void IncomeIsWhatBorrowersPaidBeyondTheirLoans()
    {
        var balance = Funds.Balance;
        var paidOut = Confirmed(PaymentDirection.Disbursement).ToDictionary(payment => payment.Facts!.LoanKey, payment => payment.Facts!.Amount);
        var collected = Confirmed(PaymentDirection.Repayment).ToLookup(payment => payment.Facts!.LoanKey, payment => Parts(payment.Allocation!));
        var earned = Sum(collected, loan => Sum(loan, part => part.Interest + part.Fee + part.Penalty)
            + Money.Max(Kes(0), Sum(loan, part => part.Principal) - paidOut[loan.Key])) - balance.YieldOut - balance.CashBackOut;
        var fromBorrowers = Sum(Confirmed(PaymentDirection.Repayment), payment => payment.Facts!.Amount)
            - Sum(Confirmed(PaymentDirection.Refund).Concat(Confirmed(PaymentDirection.DepositReturn)), payment => payment.Facts!.Amount);
        var heldForThem = Sum(Loans.Select(loan => loan.Account).OfType<LoanAccount>(), account => account.CreditBalance + account.RiskDeposit);
        var cash = balance.Incoming - balance.PrincipalOut - balance.HeldForRefunds - balance.Reserved - Sum(paidOut.Values, amount => amount)
            + fromBorrowers - heldForThem + balance.DepositsUsed - balance.YieldOut - balance.CashBackOut
            - CashBackOwed;
        Assert.Equal(Money.Max(Kes(0), Money.Min(earned, cash)), balance.Income);
        Assert.Equal(Money.Max(Kes(0), cash), balance.Available + balance.Income);
    }

    private void ProofsAreUsedOnce()
    {
        var used = Payments.Where(payment => payment.Status == PaymentStatus.Confirmed && (payment.Proof ?? payment.Facts!.Proof) is not null)
            .Select(payment => $"{payment.Facts!.Rail}:{payment.Proof ?? payment.Facts.Proof}")
            .Concat(Funds.Rows.All.Where(row => row is { Row.Proof: not null, Status: FundingRowStatus.Confirmed or FundingRowStatus.Unmatched })
                .Select(row => $"{row.Row.FundingNetwork}:{row.Row.Proof}")).ToList();
        Assert.Equal(used.Count, used.Distinct().Count());
    }

    private void WhatWasAcknowledgedHappened()
    {
        var all = node.Entities.ToDictionary(one => one.Key, one => one.Value.Events);
        foreach (var (command, answer) in people.Heard)
        {
            if (answer is not CommandReply reply || reply is Replies.Refused) continue;
            var events = all[command.EntityId];
            var hasHappened = command switch
            {
                LoanCommands.Apply => events.OfType<LoanEvents.LoanApplied>().Any(),
                LoanCommands.Approve => events.OfType<LoanEvents.LoanApproved>().Any(),
                LoanCommands.Sign => events.OfType<LoanEvents.LoanSigned>().Any(),
                LoanCommands.Cancel or LoanCommands.Decline => events.OfType<LoanEvents.LoanCancelled>().Any(),
                PaymentCommands.AddRepayment or PaymentCommands.ConfirmByCode or PaymentCommands.ConfirmByProof =>
                    events.OfType<PaymentEvents.PaymentConfirmed>().Any(),
                PaymentCommands.ReversePayment => events.OfType<PaymentEvents.PaymentReversed>().Any(),
                FundingCommands.Revert revert => events.OfType<FundingEvents.FundingReverted>().Any(one => one.Row.Key == revert.FundingKey),
                ProjectCommands.CloseProject => Project.Status == ProjectStatus.Closed,
                _ => true,
            };
            if (!hasHappened) Assert.Fail($"{command} was answered with {answer}.");
        }
    }

    private void ReplayGivesTheSame()
    {
        foreach (var (id, entity) in node.Entities) Assert.Equal(Print(id, entity.State), Print(id, entity.Replayed()));
    }

    private static string Print(EntityId id, object state)
    {
        var view = state switch
        {
            Loan loan => loan.Answer(new LoanQueries.GetLoan(id)),
            FundingAccount funds => funds.Answer(new FundingQueries.GetFunding(id)),
            Payment payment => payment.Answer(new PaymentQueries.GetPayment(id)),
            Project project => project.Answer(new ProjectQueries.GetProject(id)),
            _ => new Replies.Absent(id),
        };
        return Encoding.UTF8.GetString(NodeTypes.All.Of(view.GetType()).Write(view));
    }

    private IEnumerable<TState> States<TState>() => node.Entities.Select(one => one.Value.State).OfType<TState>();

    private IEnumerable<Payment> Confirmed(PaymentDirection direction) =>
        Payments.Where(payment => payment.Status == PaymentStatus.Confirmed && payment.Facts!.Direction == direction);

    private static CollectedParts Parts(RepaymentAllocation allocation) => new(Sum(allocation.Lines, line => line.Principal),
        Sum(allocation.Lines, line => line.Interest), Sum(allocation.Lines, line => line.Fee), Sum(allocation.Lines, line => line.Penalty));

    private static string Print(RepaymentAllocation allocation) => $"{string.Join(' ', allocation.Lines)} {allocation.Credited} {allocation.Deposited}";

    private static Money Sum<T>(IEnumerable<T> of, Func<T, Money> part) => of.Aggregate(Kes(0), (sum, one) => sum + part(one));

    private static void AssertSame(IEnumerable<string> wanted, IEnumerable<string> found, string what) =>
        Assert.Equal($"{what}: {string.Join(", ", wanted.Order(StringComparer.Ordinal))}", $"{what}: {string.Join(", ", found.Order(StringComparer.Ordinal))}");
}
