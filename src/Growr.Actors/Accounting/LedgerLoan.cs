using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Accounting;

/// <summary>What the journal needs of a loan.</summary>
/// <param name="Key">Of the loan.</param>
/// <param name="ProjectKey">Its project.</param>
/// <param name="Principal">To repay by the contract; see <see cref="PrincipalOf"/>.</param>
/// <param name="OutstandingPrincipal">Still owed of it.</param>
/// <param name="PaidOutOn">When it was paid out; null before, and once that was taken back.</param>
/// <param name="WrittenOffOn">When it was given up.</param>
/// <param name="Recoveries">Payments that came after that.</param>
public sealed record LedgerLoan(
    LoanKey Key,
    ProjectKey ProjectKey,
    Money Principal,
    Money OutstandingPrincipal,
    DateOnly? PaidOutOn,
    DateOnly? WrittenOffOn,
    ImmutableHashSet<PaymentKey> Recoveries
)
{
    /// <summary>Whether it was paid out before the books begin, and imported that day with that principal.</summary>
    public bool IsImported { get; init; }

    public static LedgerLoan Of(LoanView loan) =>
        new(
            loan.Key,
            loan.ProjectKey,
            loan.Opening?.Principal ?? PrincipalOf(loan.ContractAmount, loan.DisbursementFee, loan.Terms.FeeMode),
            loan.OutstandingPrincipal,
            loan.Disbursement is { } payout ? loan.Opening?.On ?? payout.On : null,
            loan.WrittenOffOn,
            [.. loan.Payments.Where(payment => payment.IsRecovery).Select(payment => payment.PaymentKey)]
        )
        {
            IsImported = loan.Opening is not null,
        };

    /// <summary>The contract amount, and the fee for paying out where that is lent, too.</summary>
    public static Money PrincipalOf(Money contractAmount, Money disbursementFee, FeeMode feeMode) =>
        feeMode == FeeMode.Finance ? contractAmount + disbursementFee : contractAmount;
}

/// <summary>Days on which something happened to a loan that its record does not say.</summary>
/// <param name="TakenBackOn">When a payment that counted was taken back; null for one that was not.</param>
/// <param name="ReplannedOn">When the loan last got another plan, or a rest was waived; null for never.</param>
public sealed record LedgerDays(Func<PaymentKey, DateOnly?> TakenBackOn, Func<DateOnly?> ReplannedOn);
