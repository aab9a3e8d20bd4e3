using Growr.Actors.Lending;
using Growr.Features.Guarantees;

namespace Growr.Host.Tests.Simulation;

/// <summary>Nobody is asked for more than she signed or than is overdue, and no debt is collected twice.</summary>
internal static class GuaranteeCheck
{
    public static async Task RunAsync(Play play, Office office, Borrower borrower, List<Guarantor> guarantors)
    {
        var loan = await office.LoanAsync(borrower);
        var guarantees = (await office.AskAsync(new GetLoanSecurity(loan.Key)))!.Guarantees;
        foreach (var (guarantor, figures) in guarantors.Zip(guarantees.Select(guarantee => guarantee.Figures)))
        {
            Require(figures.Paid.Units() == guarantor.Paid, $"{figures.Paid} count as paid, not {guarantor.Paid:N2}");
            Require(guarantor.Paid + figures.Due.Units() <= guarantor.Signed, "one is asked for more than she signed");
            Require(guarantor.Refunded + figures.Refund.Units() <= guarantor.Paid, "one gets back more than she paid");
        }
        var overdue = loan.Schedule.Where(line => line.Due < play.Today || loan.Status == LoanStatus.WrittenOff)
            .Sum(line => line.Unpaid().Units());
        Require(guarantees.Sum(one => one.Figures.Due.Units()) <= overdue, $"they are asked for over {overdue:N2}");
        var held = borrower.Transfers.Sum(one => one.Slip.Amount) + guarantors.Sum(one => one.Paid - one.Refunded);
        var kept = held - loan.CreditBalance.Units();
        Require(kept <= loan.Schedule.Sum(line => line.Total().Units()), $"the lender keeps {kept:N2}");

        void Require(bool isTrue, string otherwise)
        {
            if (!isTrue)
                throw new FailedCheckException($"the guarantors of {borrower.Name}", otherwise);
        }
    }
}
