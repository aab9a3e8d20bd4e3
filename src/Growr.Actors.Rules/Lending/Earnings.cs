using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What a loan has earned by a day that is not before its last fact.</summary>
public static class Earnings
{
    /// <summary>Interest of days to come, which the plan already lists as principal.</summary>
    public static Money UnearnedPrincipal(this LoanAccount account, DateOnly on) =>
        account.NextCapitalisedOn(on) is null ? account.Zero : Money.Min(
            Money.Min(account.OutstandingPrincipal, account.Capitalised),
            Capitalising(account, on).Aggregate(account.Zero, (sum, one) => sum + one.CapitalisedInterest));

    /// <summary>The next day after a given one on which interest becomes principal; null for none.</summary>
    public static DateOnly? NextCapitalisedOn(this LoanAccount account, DateOnly after) =>
        Capitalising(account, after).FirstOrDefault()?.DueOn;

    public static Money PrincipalOn(this LoanAccount account, DateOnly on) =>
        account.OutstandingPrincipal - account.UnearnedPrincipal(on);

    /// <summary>The part of the principal that is capitalised interest. Repayments lower this part first.</summary>
    public static Money CapitalisedOn(this LoanAccount account, DateOnly on)
    {
        var lent = account.Replaced is { } before
            ? before.PrincipalOn(before.AsOf) - before.CapitalisedOn(before.AsOf)
            : account.Contract.Opening?.Principal ?? account.Contract.Principal - account.ArrearsCapitalised();
        return Money.Max(account.Zero, account.PrincipalOn(on) - lent);
    }

    /// <summary>The interest and penalties of an earlier loan with which the principal began.</summary>
    public static Money ArrearsCapitalised(this LoanAccount account) =>
        account.Contract.Arrears is { } arrears ? arrears.Interest + arrears.Penalty : account.Zero;

    /// <summary>Interest that is earned and not paid, as a new plan would take it over.</summary>
    /// <returns>Below zero where more was paid ahead.</returns>
    public static Money InterestOn(this LoanAccount account, DateOnly on)
    {
        if (account.IsStopped || account.Instalments.All(one => one.IsSettled))
            return account.Zero;
        if (!account.IsRecalculating || account.IsAsReleased)
            return Rescheduling.InterestEarned(account, on);
        account = account with { Held = account.Held.To(account, on) };
        // The plan may split money that came ahead in another way than the balance does.
        return Rescheduling.InterestEarned(account, on) + Rescheduling.PrincipalOwed(account, on)
            - account.PrincipalOn(on);
    }

    private static IEnumerable<Instalment> Capitalising(LoanAccount account, DateOnly after) =>
        account.IsStopped || account.Terms.GraceMode != GraceMode.Capitalise ? [] : account.Instalments
            .Skip(account.NumberOffset).Where(one => one.DueOn > after && one.CapitalisedInterest.IsPositive);
}
