using System.Collections.Immutable;
using Growr.Actors.Lending;

namespace Growr.Actors.Books;

/// <summary>
/// Compares the payments of a loan with the plan under which it was paid out. The public rates rest on this, so only
/// money improves them, and no pause, new plan or write-off does.
/// </summary>
internal static class FirstPlan
{
    /// <summary>A top-up pays none of what was due, and its own plan replaces the rest.</summary>
    public static ImmutableArray<PublicLoan.Line> LinesOf(LoanAccount account, LoanView loan) =>
        loan.Payments.LastOrDefault(payment => payment.IsRefinanced) is { } settlement
            ? LinesOf(account.Reverse(settlement.PaymentKey)).RemoveAll(line => line.Due >= settlement.On)
            : LinesOf(account);

    public static ImmutableArray<PublicLoan.Line> LinesOf(LoanAccount account)
    {
        account = Lateness.Unforgiven(account, account.Waivers);
        var first = account = account is { IsStopped: true, IsRepaid: false } ? account.Resumed() : account;
        while (first.Replaced is { } earlier)
            first = earlier;
        var later = PaidSince(first, account);
        var (lines, missed) = (ImmutableArray.CreateBuilder<PublicLoan.Line>(), 0L);
        foreach (var one in first.Instalments.Where(one => one.Total.IsPositive))
        {
            var owed = (one.Total - one.Penalty).MinorUnits;
            var unpaid = (one.Outstanding - one.UnpaidPenalty).MinorUnits;
            missed += unpaid;
            var paidOn = Lateness.PaidOn(first, one) ?? later.Find(paid => paid.Sum >= missed)?.On;
            lines.Add(new(one.PayBy, !Lateness.IsOnTime(first, one, paidOn), IsSettled: paidOn is not null, owed,
                owed - Math.Clamp(missed - (later.LastOrDefault()?.Sum ?? 0), 0, unpaid)));
        }
        return lines.ToImmutable();
    }

    /// <summary>The running sum of what was paid under later plans, without penalties.</summary>
    private static List<Paid> PaidSince(LoanAccount first, LoanAccount account)
    {
        var (paid, sum) = (new List<Paid>(), 0L);
        foreach (var fact in account.Facts.OfType<AccountFact.Repaid>()
            .Where(fact => !first.Allocations.ContainsKey(fact.Payment)).OrderBy(fact => fact.On))
        {
            sum += account.Allocations[fact.Payment].Lines.Sum(line => (line.Total - line.Penalty).MinorUnits);
            paid.Add(new(fact.On, sum));
        }
        // A new plan can cost less than the first, and its last payment settles both.
        if (account.IsRepaid && paid is [.., var last])
            paid.Add(last with { Sum = long.MaxValue });
        return paid;
    }

    private sealed record Paid(DateOnly On, long Sum);
}
