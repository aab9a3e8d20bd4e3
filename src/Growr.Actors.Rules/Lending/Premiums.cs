using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// The refund of insurance after an early settlement. It follows from the instalments, so a reversal undoes it. It is
/// between the borrower and the organization: the project's funds neither pay it nor lack it.
/// </summary>
public static class Premiums
{
    // A new plan, a write-off and an import add no charge and refund none. A loan whose principal was waived gets no
    // refund.

    extension(LoanAccount account)
    {
        /// <summary>The premium of the whole months of the first plan that were left at the settlement.</summary>
        public Money PremiumRefund => account is { Contract.Terms.Charges: not null, IsStopped: false }
            && account.Instalments.All(row => row.IsSettled) && account.WaivedPrincipal.IsZero
            ? RefundOn(account, account.SettledOn)
            : account.Zero;

        /// <summary>The last day on which an instalment was settled.</summary>
        public DateOnly SettledOn => account.Instalments.Max(row => row.SettledOn) ?? account.DisbursedOn;

        /// <summary>What went back to the borrower and is owed again, as far as the project's funds lack it.</summary>
        public Money OverdrawnOfFunds =>
            account.Overdrawn - Money.Min(account.CreditOverdrawn, account.PremiumOwedAgain) + account.Unearned;

        /// <summary>The part of the loan's cash that is charges or credit, and so not the project's.</summary>
        internal Money CashOfOthers => account.Contract.ChargesOf() - account.PremiumRefund
            + Money.Max(account.SignedCredit, -account.PremiumOwedAgain);

        private Money PremiumOwedAgain => Money.Max(account.Zero, account.PremiumReturned - account.PremiumRefund);

        /// <summary>What the tax authority or the insurer gets for this loan.</summary>
        internal Money ChargesOwed(ChargeKind kind) =>
            account.Contract.ChargesOf(kind) - (kind == ChargeKind.Insurance ? account.PremiumRefund : account.Zero);

        /// <summary>How much of some credit that goes back now is premium; null for none.</summary>
        internal Money? PremiumIn(Money credit) =>
            Money.Min(credit, account.PremiumRefund - account.PremiumReturned) is { IsPositive: true } part
                ? part
                : null;
    }

    private static Money RefundOn(LoanAccount account, DateOnly settledOn)
    {
        var contract = account.Contract;
        var terms = contract.Terms;
        var endsOn = Calendar.Step(account.DisbursedOn, terms.PeriodUnit, terms.PeriodEvery, contract.DurationPeriods);
        var months = MonthsBegunBy(endsOn);
        var whole = account.DisbursedOn.AddMonths(months) == endsOn ? months : months - 1;
        var unused = new Rational(Math.Max(0, whole - MonthsBegunBy(settledOn)), months);
        var premium = contract.Charges.RemoveAll(line => !line.Charge.IsRefundable).SumOf(account.Currency);
        return (premium.Exact() * unused).RoundTo(account.Currency, RoundingMode.Down, terms.CurrencyMultiple);

        int MonthsBegunBy(DateOnly day)
        {
            var count = 12 * (day.Year - account.DisbursedOn.Year) + day.Month - account.DisbursedOn.Month;
            return account.DisbursedOn.AddMonths(count) < day ? count + 1 : count;
        }
    }
}
