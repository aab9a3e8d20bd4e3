using Growr.Actors.Lending;

namespace Growr.Features.Loans;

/// <summary>What is known of a top-up when the borrower's income is checked.</summary>
/// <param name="Currency">Of the new loan.</param>
/// <param name="Settles">Null if the loan to settle is chosen after that check.</param>
internal sealed record TopUpWish(Currency Currency, LoanKey? Settles)
{
    /// <returns>Null for a loan that is not a top-up.</returns>
    public static TopUpWish? Of(Money amount, bool isTopUp, LoanKey? settles) =>
        isTopUp || settles is not null ? new(amount.Currency, settles) : null;

    /// <summary>Of the loans that it can settle, the one that frees the least of a month's income.</summary>
    public LoanView? LightestOf(IEnumerable<LoanView> loans) => loans
        .Where(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted)
        .Where(loan => loan.ContractAmount.Currency == Currency && (Settles is null || loan.Key == Settles))
        .MinBy(loan => MonthlyBurden.Of(loan).MinorUnits);
}
