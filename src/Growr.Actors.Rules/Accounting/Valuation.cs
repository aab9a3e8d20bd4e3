using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Accounting;

/// <summary>What time alone has made of some loans, or a change of that.</summary>
/// <param name="Accrued">Interest that is earned and not paid.</param>
/// <param name="Ahead">Interest that is paid and not earned.</param>
/// <param name="Suspended">Accrued or capitalised interest that is not income, because its loans are too late.</param>
/// <param name="Provision">Set aside for losses of principal.</param>
public sealed record Valuation(Money Accrued, Money Ahead, Money Suspended, Money Provision)
{
    /// <returns>Null unless the loan is running on the day that it has reached.</returns>
    public static Valuation? Of(PastLoan loan, BookingCalendar calendar)
    {
        if (!loan.IsRunning)
            return null;
        var (account, table, days) = (loan.State.Account!, calendar.TableOn(loan.On), loan.DaysLateIn(calendar));
        var (interest, isSuspended) = (account.InterestOn(loan.On), days >= table.SuspendFromDays);
        var accrued = Money.Max(account.Zero, interest);
        var capitalised = loan.On < calendar.PresentRulesFrom ? account.Zero : account.CapitalisedOn(loan.On);
        var suspended = isSuspended ? accrued + capitalised : Money.Min(capitalised, account.ArrearsCapitalised());
        return new(accrued, accrued - interest, suspended,
            table.ProvisionOf(account.PrincipalOn(loan.On), capitalised, days));
    }

    /// <summary>Null counts as nothing.</summary>
    public static Valuation? Sum(Valuation? one, Valuation? other) => one is null || other is null ? one ?? other : new(
        one.Accrued + other.Accrued, one.Ahead + other.Ahead, one.Suspended + other.Suspended,
        one.Provision + other.Provision);

    public Valuation Negated() => new(-Accrued, -Ahead, -Suspended, -Provision);

    /// <summary>Books a change as income and expense.</summary>
    public IEnumerable<Posting> Postings(DateOnly on, string document) =>
    [
        Posting.Of(on, "Change of interest earned and not paid", document,
            [new(LedgerAccount.Accrued, Accrued), new(LedgerAccount.Ahead, -Ahead),
                new(LedgerAccount.Interest, Ahead - Accrued)]),
        Posting.Of(on, "Change of interest in suspense", document,
            [new(LedgerAccount.Interest, Suspended), new(LedgerAccount.Suspended, -Suspended)]),
        Posting.Of(on, "Change of provisions", document,
            [new(LedgerAccount.Provisions, Provision), new(LedgerAccount.Allowance, -Provision)]),
    ];

    /// <summary>What an imported loan brings along was income and expense of the earlier books.</summary>
    public IEnumerable<PostingLine> AsOpening() =>
    [
        new(LedgerAccount.Accrued, Accrued), new(LedgerAccount.Ahead, -Ahead),
        new(LedgerAccount.Suspended, -Suspended), new(LedgerAccount.Allowance, -Provision),
        new(LedgerAccount.Opening, Ahead + Suspended + Provision - Accrued),
    ];
}
