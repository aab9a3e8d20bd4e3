using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Features.Projects;

namespace Growr.Features.Reports;

/// <summary>The loans of one currency, in figures.</summary>
internal sealed record LendingFigures
{
    /// <summary>Currency of all amounts here.</summary>
    public required Currency Currency { get; init; }

    /// <summary>Number of loans that are DISBURSED or DEFAULTED.</summary>
    public required int RunningLoans { get; init; }

    /// <summary>Principal that is still owed on them.</summary>
    public required Money OutstandingPrincipal { get; init; }

    /// <summary>Principal of loans that are more than 30 days late, or rescheduled and not yet cured.</summary>
    public required PrincipalAtRisk AtRisk30 { get; init; }

    /// <summary>Principal of loans that are more than 90 days late, or still in default under a new plan.</summary>
    public required PrincipalAtRisk AtRisk90 { get; init; }

    /// <summary>What is unpaid of all instalments up to `dueUntil`, with the penalties charged so far.</summary>
    public required Money Due { get; init; }

    /// <summary>Repayments with the value date `collectedOn`, without those that were taken back.</summary>
    public required Money Collected { get; init; }

    /// <summary>
    /// Capital that is neither lent nor reserved; null for agents, and for keys without READ_FUNDING.
    /// </summary>
    public Money? FreeToLend { get; init; }

    /// <summary>Number of applications that wait for an admin's decision.</summary>
    public required int WaitingForApproval { get; init; }

    /// <summary>Number of approved loans that wait for the borrower's signature.</summary>
    public required int WaitingForSignature { get; init; }

    /// <summary>Number of signed loans whose payout has not been ordered.</summary>
    public required int WaitingForPayout { get; init; }

    /// <summary>
    /// Number of payments that a second person must confirm and, for admins, of proposed changes of loans.
    /// </summary>
    public int WaitingForSecondPerson { get; init; }

    /// <summary>Keys of up to ten loans for which a change is proposed, such as a write-off.</summary>
    public ImmutableArray<LoanKey> ProposedChanges { get; init; } = [];

    /// <summary>Keys of up to ten loans on which more was paid than is owed, and no money is on its way back.</summary>
    public ImmutableArray<LoanKey> Overpaid { get; init; } = [];

    public static LendingFigures Of(
        Currency currency, IReadOnlyList<LoanView> loans, DateOnly dueUntil, DateOnly collectedOn)
    {
        var running = loans.Where(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted).ToList();
        var quality = new PortfolioQuality(currency, running.Select(loan =>
            new PortfolioLoan(loan.Status, loan.OutstandingPrincipal, loan.DaysPastDue, loan.IsRescheduledNotCured)));
        return new LendingFigures
        {
            Currency = currency,
            RunningLoans = running.Count,
            OutstandingPrincipal = quality.GrossLoanPortfolio,
            AtRisk30 = AtRisk(30),
            AtRisk90 = AtRisk(90),
            Due = Sum(running.SelectMany(loan => loan.Schedule).Where(line => line.Due <= dueUntil)
                .Select(line => line.Unpaid())),
            Collected = Sum(loans.SelectMany(loan => loan.Payments)
                .Where(payment => !payment.IsReversed && payment.On == collectedOn).Select(payment => payment.Amount)),
            WaitingForApproval = loans.Count(loan => loan.Status == LoanStatus.Draft),
            WaitingForSignature = loans.Count(loan => loan is { Status: LoanStatus.Approved, Signature: null }),
            WaitingForPayout = loans.Count(loan =>
                loan is { Status: LoanStatus.Approved, Signature: not null, PayoutUnderWay: null }),
            Overpaid =
            [
                .. loans.Where(loan => loan is { CreditBalance.IsPositive: true, PayoutUnderWay: null })
                    .Select(loan => loan.Key).Take(10),
            ],
        };

        Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(Money.Zero(currency), (sum, one) => sum + one);

        PrincipalAtRisk AtRisk(int days)
        {
            var (amount, ratio) = quality.LateByMoreThan(days);
            return new(days, amount, ratio);
        }
    }
}
