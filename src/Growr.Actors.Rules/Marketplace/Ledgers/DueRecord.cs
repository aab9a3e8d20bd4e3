using Growr.Actors.Funding;
using static Growr.Actors.Funding.SeniorEvents;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>How the past due dates of senior capital were kept. It contains no amount and no investor.</summary>
/// <param name="Due">Number of past dates on which something was due.</param>
/// <param name="OnTime">Number of those on which every investor was paid in full and in time.</param>
/// <param name="IsOverdue">Whether something of them is still unpaid.</param>
public sealed record DueRecord(int Due, int OnTime, bool IsOverdue)
{
    public static readonly DueRecord None = new(0, 0, false);

    /// <summary>By the lender's entries, under all terms that the project has had, so new ones hide nothing.</summary>
    /// <param name="account">The project's account.</param>
    /// <param name="terms">Each setting of terms, oldest first.</param>
    /// <param name="today">The lender's business day.</param>
    public static DueRecord Of(FundingView account, IReadOnlyList<SeniorTermsSet> terms, DateOnly today) =>
        terms.Zip(terms.Skip(1), (ended, next) => OfEnded(account, ended, next, today))
            .Aggregate(OfPresent(account, today), (sum, one) => sum.Plus(one));

    /// <summary>From the dues of one project. Today's are not past, because they can still be paid in time.</summary>
    public static DueRecord Of(IEnumerable<CapitalDue> dues, IReadOnlyCollection<LatePayment> missed, DateOnly today)
    {
        var past = dues.Where(due => due.On < today && (due.Principal + due.Yield).IsPositive)
            .Select(due => due.On).Union(missed.Select(late => late.DueOn)).ToList();
        return new(past.Count, past.Except(missed.Select(late => late.DueOn)).Count(),
            missed.Any(late => late.PaidOn is null));
    }

    public DueRecord Plus(DueRecord other) => new(Due + other.Due, OnTime + other.OnTime, IsOverdue || other.IsOverdue);

    private static DueRecord OfPresent(FundingView account, DateOnly today)
    {
        var dues = new List<CapitalDue>();
        var missed = new List<LatePayment>();
        foreach (var claim in CapitalDues.ClaimsOf(account, today))
        {
            List<CapitalDues.Entry> entries =
            [
                .. claim.Entries.Select(row =>
                    new CapitalDues.Entry(row.PaymentType, row.Kind, row.Amount, InvestorClaim.DayOf(row))),
            ];
            var own = CapitalDues.Of(
                account.Senior!.Terms, claim.Source!.InterestRate, account.Currency, entries, today);
            dues.AddRange(own);
            missed.AddRange(LatePayment.Of(own, entries));
        }
        return Of(dues, missed, today);
    }

    // Terms change only when senior capital is repaid, so nothing of the ended ones is overdue.
    private static DueRecord OfEnded(FundingView account, SeniorTermsSet ended, SeniorTermsSet next, DateOnly today)
    {
        var then = account with
        {
            Senior = account.Senior! with { Terms = ended.Terms, SetAt = ended.Meta.At },
            Rows = account.Rows.RemoveAll(IsLater),
        };
        return OfPresent(then, next.On < today ? next.On.AddDays(1) : today) with { IsOverdue = false };

        // Within one instant, capital was repaid before the new terms, and paid in after them.
        bool IsLater(FundingRowView entry) => entry.RecordedAt > next.Meta.At
            || InvestorClaim.DayOf(entry.Row) > next.On
            || (entry.RecordedAt == next.Meta.At && entry.Row.PaymentType == FundingDirection.Incoming);
    }
}
