using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Actors.Funding;

/// <summary>What one loan means for the capital of its project.</summary>
/// <param name="Key">The loan.</param>
/// <param name="Status">As it stands.</param>
/// <param name="Payout">What it took from the project's capital: without capitalised arrears, and zero for an
/// imported loan.</param>
/// <param name="OutstandingPrincipal">Still owed of it.</param>
/// <param name="CashBackPromised">What it earns if every instalment is paid on time; zero once that is over.</param>
/// <param name="CashBackDue">Earned and not paid.</param>
/// <param name="Deposit">Its deposit that has not gone back.</param>
/// <param name="DepositReturned">Its deposit that has.</param>
/// <param name="SharesDeposit">False if its agreement says that the deposit stays the borrower's.</param>
public sealed record LoanPosition(LoanKey Key, LoanStatus Status, Money Payout, Money OutstandingPrincipal,
    Money CashBackPromised, Money CashBackDue, Money Deposit, Money DepositReturned, bool SharesDeposit)
{
    /// <summary>Principal that admins have waived.</summary>
    public long WaivedMinorUnits { get; init; }

    public Money Lent =>
        Status is LoanStatus.Disbursed or LoanStatus.Defaulted ? Money.Min(OutstandingPrincipal, Payout) : None;

    public Money Lost => Money.Min(Payout - Lent,
        new Money(WaivedMinorUnits, Payout.Currency) + (Status == LoanStatus.WrittenOff ? OutstandingPrincipal : None));

    public Money CashBack => Status == LoanStatus.Disbursed ? CashBackPromised : CashBackDue;

    private Money None => Money.Zero(Payout.Currency);

    public static LoanPosition Of(LoanView loan)
    {
        var none = Money.Zero(loan.ContractAmount.Currency);
        var returned = loan.Returns.Where(one =>
            one is { Direction: PaymentDirection.DepositReturn, IsReversed: false });
        var payout = loan.Opening is null ? loan.Outlay() - (loan.CapitalisedArrears ?? none) : none;
        return new(loan.Key, loan.Status, payout, loan.OutstandingPrincipal,
            loan.PromisedCashBack(), loan.CashBackDue, loan.RiskDeposit,
            returned.Aggregate(none, (sum, one) => sum + one.Amount), SharesDeposit: loan.AgreementVersion is not null)
        {
            WaivedMinorUnits = loan.WaivedPrincipal().MinorUnits,
        };
    }

    /// <param name="loans">All of one project.</param>
    /// <param name="currency">The project's.</param>
    /// <param name="on">The business date.</param>
    public static LoanSums Sum(IReadOnlyList<LoanPosition> loans, Currency currency, DateOnly on)
    {
        return new(on, Total(loan => loan.Lent), Total(loan => loan.Lost), Total(loan => loan.CashBack),
            RiskDeposits.Used(loans, currency));

        Money Total(Func<LoanPosition, Money> part) =>
            loans.Aggregate(Money.Zero(currency), (sum, loan) => sum + part(loan));
    }
}
