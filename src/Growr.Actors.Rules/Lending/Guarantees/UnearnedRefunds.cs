using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// A guarantor whose payment bounces after its refund has got money for nothing. She owes it, and the borrower does
/// not. The project's funds lack it, and her next payment gives it back before it pays anything of the loan.
/// </summary>
/// <param name="Net">Her payments less her refunds.</param>
/// <param name="Restored">The part of her payments that gave back such money.</param>
/// <param name="Lost">The part of what she owes that is written off. Her payments reach it last.</param>
internal sealed record UnearnedRefunds(Money Net, Money Restored, Money Lost)
{
    public Money Owed => Money.Max(Money.Zero(Net.Currency), -Net);
    public Money Asked => Owed - Lost;

    public static Money Sum(LoanAccount account, Func<UnearnedRefunds, Money> part) => account.Guarantors.IsEmpty
        ? account.Zero
        : account.Guarantors.Values.Aggregate(account.Zero, (sum, refunds) => sum + part(refunds));

    public static UnearnedRefunds Of(LoanAccount account, int guarantee) =>
        account.Guarantors.GetValueOrDefault(guarantee) ?? new(account.Zero, account.Zero, account.Zero);

    public static LoanAccount Refunded(LoanAccount account, AccountFact.Returned refund) =>
        refund.Guarantee is { } guarantee ? Add(account, guarantee, -refund.Amount, account.Zero) : account;

    public static LoanAccount Pay(LoanAccount account, AccountFact.Repaid payment)
    {
        if (payment.Guarantee is not { } guarantee)
            return PaymentAllocation.Apply(account, payment);
        var restored = Money.Min(payment.Amount, Of(account, guarantee).Owed);
        account = Add(account with { Credited = account.Credited + restored }, guarantee, payment.Amount, restored);
        if (restored < payment.Amount)
            account = PaymentAllocation.Apply(account, payment with { Amount = payment.Amount - restored });
        return restored.IsZero
            ? account
            : account with { Allocations = PaymentAllocation.Adding(account, payment.Payment, new([], restored)) };
    }

    public static LoanAccount WriteOff(LoanAccount account, AccountFact.RefundWrittenOff lost)
    {
        var before = Of(account, lost.Guarantee);
        return With(account, lost.Guarantee, before with { Lost = before.Lost + lost.Amount });
    }

    private static LoanAccount Add(LoanAccount account, int guarantee, Money net, Money restored)
    {
        var before = Of(account, guarantee);
        return With(account, guarantee, before with { Net = before.Net + net, Restored = before.Restored + restored });
    }

    private static LoanAccount With(LoanAccount account, int guarantee, UnearnedRefunds refunds) => account with
    {
        Guarantors = account.Guarantors.SetItem(
            guarantee, refunds with { Lost = Money.Min(refunds.Lost, refunds.Owed) }),
    };
}
