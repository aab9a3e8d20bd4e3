using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>
/// The sums of one account. Whatever spends money is checked against <see cref="Available"/> and <see cref="Income"/>
/// before it becomes an event. Money that bounces, and a loan that counts an old repayment otherwise, may still take
/// principal or income away after it was spent: then the one covers what the other lacks, and nothing is free until
/// both suffice again.
/// </summary>
/// <param name="Incoming">Confirmed capital and donations, less what was reverted.</param>
/// <param name="PrincipalOut">Capital given back to investors.</param>
/// <param name="Disbursed">Paid out to borrowers, less what came back.</param>
/// <param name="RepaidPrincipal">Principal collected from borrowers.</param>
/// <param name="Reserved">Held for payouts.</param>
/// <param name="HeldForRefunds">Principal refunds announced, their proof not yet claimed.</param>
/// <param name="Collected">Interest, fees and penalties collected.</param>
/// <param name="YieldOut">Yield paid or announced to investors.</param>
/// <param name="CashBackOut">Cash-back paid to borrowers or held for it.</param>
/// <param name="PrincipalEarned">Of the principal collected, what each loan gave beyond its payout: fees kept back or lent, and interest that
/// became principal. It is income, once the payout is back.</param>
/// <param name="Overdrawn">Credit and deposits that went back to borrowers and are owed again: gone, though they were never the project's.</param>
/// <param name="DepositsUsed">Risk deposits that took the place of lost principal.</param>
public sealed record FundingBalance(Money Incoming, Money PrincipalOut, Money Disbursed, Money RepaidPrincipal, Money Reserved,
    Money HeldForRefunds, Money Collected, Money YieldOut, Money CashBackOut, Money PrincipalEarned, Money Overdrawn,
    Money DepositsUsed)
{
    public static FundingBalance Zero(Currency currency)
    {
        var zero = Money.Zero(currency);
        return new(zero, zero, zero, zero, zero, zero, zero, zero, zero, zero, zero, zero);
    }

    /// <summary>Free to lend or to give back; never below zero.</summary>
    public Money Available => Money.Max(None, Capital + Money.Min(None, Earnings));

    /// <summary>Free to pay as yield or cash-back; never below zero.</summary>
    public Money Income => Money.Max(None, Earnings + Money.Min(None, Capital));

    /// <summary>Free capital and income together; below zero when money has bounced that was spent.</summary>
    internal Money Cash => Capital + Earnings;

    private Money Capital => Incoming - PrincipalOut - Disbursed
        + RepaidPrincipal - PrincipalEarned - Reserved - HeldForRefunds - Overdrawn
        + DepositsUsed;
    private Money Earnings => Collected + PrincipalEarned - YieldOut - CashBackOut;
    private Money None => Money.Zero(Incoming.Currency);

    public FundingBalance Collect(CollectedParts parts) => this with
    {
        RepaidPrincipal = RepaidPrincipal + parts.Principal,
        Collected = Collected + parts.Interest + parts.Fee + parts.Penalty,
    };

    public FundingBalance Uncollect(CollectedParts parts) => this with
    {
        RepaidPrincipal = RepaidPrincipal - parts.Principal,
        Collected = Collected - parts.Interest - parts.Fee - parts.Penalty,
    };
}
