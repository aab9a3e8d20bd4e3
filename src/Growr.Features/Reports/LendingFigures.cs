using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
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

    /// <summary>What is at risk, as investors and the public book count it.</summary>
    public required PortfolioRisk Risk { get; init; }

    /// <summary>Principal of loans that are late at all, or rescheduled and not yet cured.</summary>
    public required PrincipalAtRisk AtRisk0 { get; init; }

    /// <summary>Principal of loans that are more than 30 days late, or rescheduled and not yet cured.</summary>
    public required PrincipalAtRisk AtRisk30 { get; init; }

    /// <summary>Principal of loans that are more than 90 days late, or still in default under a new plan.</summary>
    public required PrincipalAtRisk AtRisk90 { get; init; }

    /// <summary>What is unpaid of all instalments up to `dueUntil`, with the penalties charged so far.</summary>
    public required Money Due { get; init; }

    /// <summary>Repayments with the value date `collectedOn`, without reversed and refinanced ones. An overpayment that
    /// has moved on that day is taken off its first loan.</summary>
    public required Money Collected { get; init; }

    /// <summary>
    /// Capital that is neither lent nor reserved; null for agents, for a branch, and for keys without READ_FUNDING.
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

    /// <summary>Keys of up to ten loans whose payout was entered wrongly, and must be entered again.</summary>
    public ImmutableArray<LoanKey> MisenteredPayouts { get; init; } = [];

    public static LendingFigures Of(
        ReportedLoans portfolio, IReadOnlyList<LoanSum> loans, Currency currency, DateOnly dueUntil,
        DateOnly collectedOn, DateOnly today, bool seesProposals)
    {
        var quality = new PortfolioQuality(currency, loans.Select(some => some.AsOne));
        var payments = portfolio.Payments(new() { Status = PaymentStatus.Pending, NeedsChecker = true })
            .Where(some => some.Amount.Currency == currency).Sum(some => some.Count);
        return new LendingFigures
        {
            Currency = currency,
            RunningLoans = Count(some => some.Status is LoanStatus.Disbursed or LoanStatus.Defaulted),
            OutstandingPrincipal = quality.GrossLoanPortfolio,
            Risk = portfolio.RiskOn(today, currency),
            AtRisk0 = AtRisk(0),
            AtRisk30 = AtRisk(30),
            AtRisk90 = AtRisk(90),
            Due = Sum(SumKind.Unpaid, null, dueUntil),
            Collected = Sum(SumKind.Paid, collectedOn, collectedOn),
            WaitingForApproval = Count(some => some.Status == LoanStatus.Draft),
            WaitingForSignature = Waiting(LoanWaits.Signature),
            WaitingForPayout = Waiting(LoanWaits.Payout),
            WaitingForSecondPerson = payments + (seesProposals ? Waiting(LoanWaits.SecondAdmin) : 0),
            ProposedChanges = seesProposals ? [.. portfolio.Waiting(LoanWaits.SecondAdmin, currency)] : [],
            Overpaid = [.. portfolio.Waiting(LoanWaits.Refund, currency)],
            MisenteredPayouts = [.. portfolio.Waiting(LoanWaits.PayoutEntry, currency)],
        };

        int Count(Func<LoanSum, bool> isCounted) => loans.Where(isCounted).Sum(some => some.Count);

        int Waiting(LoanWaits what) => Count(some => some.Waits.HasFlag(what));

        Money Sum(SumKind kind, DateOnly? from, DateOnly until) =>
            portfolio.Sums(kind, from, until).Find(sum => sum.Currency == currency)?[0] ?? Money.Zero(currency);

        PrincipalAtRisk AtRisk(int days)
        {
            var (amount, ratio) = quality.LateByMoreThan(days);
            return new(days, amount, ratio);
        }
    }
}
