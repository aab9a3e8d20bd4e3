using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Simulation;

/// <summary>What the loan agreement promises, and what is reported of loans, whenever nothing is on its way.</summary>
internal sealed class BorrowerInvariants(SimulatedNode node)
{
    public void Check()
    {
        foreach (var entity in node.Entities.Select(one => one.Value))
            if (entity.State is Loan { Account: not null } loan)
            {
                var events = entity.Events.Cast<ILoanEvent>().ToList();
                NobodyPaysMoreThanTheCap(loan);
                NoWriteOffRaisesTheDebt(loan, events);
                LossesAreWhatWasWrittenOffOrWaived(loan, events);
            }
    }

    /// <summary>All that was paid and is still asked for, beyond what the borrower got and the fee.</summary>
    private void NobodyPaysMoreThanTheCap(Loan loan)
    {
        var (contract, account) = (loan.Contract!, loan.Account!);
        var paid = Sum(PaymentsOf(loan).Where(one => one.Status == PaymentStatus.Confirmed), one => one.Split.Allocated);
        var asked = paid + Sum(account.Instalments, one => one.Outstanding);
        var cost = asked - contract.Payout - contract.DisbursementFee;
        var cap = contract.Amount.Share(contract.Terms.TotalCostCap, RoundingMode.Down);
        Assert.True(cost <= cap, $"{loan.Key} costs {cost}, and its cap is {cap}.");
    }

    private static void NoWriteOffRaisesTheDebt(Loan loan, List<ILoanEvent> events)
    {
        if (!events.Exists(one => one is LoanEvents.LoanWrittenOff))
            return;
        var before = Loan.Empty(loan.Id);
        foreach (var @event in events)
        {
            var after = before.Apply(@event);
            if (@event is LoanEvents.LoanWrittenOff { On: var on })
                Assert.True(after.Account!.PayoffOn(on.AddYears(1)) <= before.Account!.PayoffOn(on),
                    $"The write-off of {loan.Key} raised {before.Account.PayoffOn(on)} to {after.Account.PayoffOn(on)}.");
            before = after;
        }
    }

    private static void LossesAreWhatWasWrittenOffOrWaived(Loan loan, List<ILoanEvent> events)
    {
        var (shown, postings) = (LoanViews.Of(loan), BookedLoan.AllOf(loan, events, _ => (LedgerAccount.Bank, null)));
        var waived = Money.Max(Kes(0),
            loan.Contract!.Principal - loan.Account!.WaivedPrincipal - Sum(loan.Account.Instalments, one => one.Principal));
        var losses = postings.Where(one => !IsOfUnearned(one)).SelectMany(one => one.Lines)
            .Where(line => line.Account == LedgerAccount.Losses);
        Assert.Equal(shown.WrittenOffPrincipal ?? Kes(0), Sum(losses, line => line.Amount) - waived);

        // The borrower owes capitalised interest as principal, but its write-off lowers income and is no loss.
        static bool IsOfUnearned(Posting posting) =>
            posting.Lines.Select(line => line.Account).SequenceEqual([LedgerAccount.Interest, LedgerAccount.Losses]);
    }

    private List<LedgerPayment> PaymentsOf(Loan loan) =>
    [
        .. from payment in node.Entities.Select(one => one.Value.State).OfType<Payment>()
           where payment.Facts?.LoanKey == loan.Key
           select LedgerPayment.Of((PaymentView)payment.Answer(new PaymentQueries.GetPayment(payment.Id))),
    ];

    private static Money Sum<T>(IEnumerable<T> of, Func<T, Money> part) =>
        of.Aggregate(Kes(0), (sum, one) => sum + part(one));
}
