using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Node.Lists;

/// <summary>Payments that are alike in currency, status, direction, account, approval and source, added up.</summary>
public sealed class PaymentSum(RowSum sum)
{
    public int Count => sum.Count;

    public Money Amount => sum[0];

    public PaymentStatus Status => (PaymentStatus)Traits.At(sum.Key.Traits, 0);

    public PaymentDirection Direction => (PaymentDirection)Traits.At(sum.Key.Traits, 1);

    public PaymentRail Rail => (PaymentRail)Traits.At(sum.Key.Traits, 2);

    public bool NeedsChecker => Traits.At(sum.Key.Traits, 3) != 0;

    /// <summary>True for what top-ups have settled.</summary>
    public bool IsKeptBack => Traits.At(sum.Key.Traits, 4) != 0;

    /// <summary>True for held money and overpayments that have moved to a loan.</summary>
    public bool IsMoved => Traits.At(sum.Key.Traits, 5) != 0;

    /// <summary>The number of the bank account, which is the first one for money that took another way.</summary>
    public int BankAccount => OfficeLists.FirstBankAccount + Traits.At(sum.Key.Traits, 6);

    public static PaymentSum Of(PaymentEntry payment) => new(RowSum.Of(ShareOf(payment)));

    internal static Share ShareOf(PaymentEntry payment) => new(
        new(SumKind.All, 0, payment.ProjectKey.Value, payment.Amount.Currency.Code,
            Traits.Of((int)payment.Status, (int)payment.Direction, (int)payment.Rail, payment.NeedsChecker ? 1 : 0,
                payment.Method == ConfirmationMethod.TopUp ? 1 : 0,
                payment.Method == ConfirmationMethod.Moved ? 1 : 0,
                payment.BankAccount - OfficeLists.FirstBankAccount ?? 0)),
        payment.Amount.MinorUnits);
}
