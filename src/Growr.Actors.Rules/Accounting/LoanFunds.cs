using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Actors.Accounting;

/// <summary>What some loans meant for the capital of their project on a day, in minor units.</summary>
/// <param name="CashBackAccrued">Earned so far and not paid.</param>
/// <param name="Cash">What they have brought less what they took, without their borrowers' money and charges.</param>
/// <param name="Lent">As in <see cref="LoanSums"/>.</param>
/// <param name="Lost">As in <see cref="LoanSums"/>.</param>
/// <param name="SetAside">All cash-back that is earned or promised.</param>
/// <param name="Deposits">Risk deposits that can cover losses.</param>
/// <param name="ImportedBack">Principal of imported loans that has come back.</param>
public readonly record struct LoanFunds(
    long CashBackAccrued, long Cash = 0, long Lent = 0, long Lost = 0, long SetAside = 0, long Deposits = 0,
    long ImportedBack = 0)
{
    public static LoanFunds Of(PastLoan loan, IEnumerable<Posting> postings, bool hasInvestors)
    {
        if (loan.State is not { Account: { } account } state)
            return default;
        var accrued = AccruedCashBack(state, account, loan.On);
        // Without investors, the rest matters only for the losses that deposits cover.
        if (!hasInvestors && state.Status != LoanStatus.WrittenOff
            && account is { RiskDeposit.IsZero: true, WaivedPrincipal.IsZero: true })
            return new(accrued);
        // Cash-back follows the money. The event that states it comes later if the loan was in default meanwhile.
        var position = LoanPosition.Of(
            LoanViews.Of(state with { Account = account.AdvanceTo(loan.On), CashBack = account.CashBack }));
        // Held money becomes the project's cash when it repays a loan.
        var moved = postings.SelectMany(posting => posting.Lines)
            .Where(line => line.Account.Number < LedgerAccount.Loans.Number || line.Account == LedgerAccount.Held)
            .Sum(line => line.Amount.MinorUnits);
        var imported = (account.Contract.Opening?.Principal - account.OutstandingPrincipal)?.MinorUnits ?? 0;
        var deposit = Math.Max(0, position.Deposit.MinorUnits);
        return new(accrued, moved - account.CashOfOthers.MinorUnits - deposit, position.Lent.MinorUnits,
            position.Lost.MinorUnits, position.CashBack.MinorUnits, position.SharesDeposit ? deposit : 0,
            Math.Max(0, imported - position.WaivedMinorUnits));
    }

    /// <summary>Takes a loan from before its first day through some days, oldest first.</summary>
    public static List<LoanFunds> On(IEnumerable<DateOnly> days, PastLoan loan, BookingCalendar calendar)
    {
        var books = new LoanPostings(loan, calendar, _ => (LedgerAccount.Bank, null));
        var (postings, funds) = (new List<Posting>(), new List<LoanFunds>());
        foreach (var day in days)
        {
            postings.AddRange(books.Until(day));
            funds.Add(Of(loan, postings, hasInvestors: true));
        }
        return funds;
    }

    public PastSums AsSums(DateOnly on, Currency currency)
    {
        return new(on, In(Cash), In(Lent), In(Lost), In(SetAside), In(Math.Min(Lost, Deposits)), In(ImportedBack));

        Money In(long minorUnits) => new(minorUnits, currency);
    }

    public LoanFunds Plus(LoanFunds other, int sign = 1) => checked(new(
        CashBackAccrued + sign * other.CashBackAccrued, Cash + sign * other.Cash, Lent + sign * other.Lent,
        Lost + sign * other.Lost, SetAside + sign * other.SetAside, Deposits + sign * other.Deposits,
        ImportedBack + sign * other.ImportedBack));

    /// <summary>It grows evenly over the days of the loan, and is gone once an instalment is late.</summary>
    private static long AccruedCashBack(Loan loan, LoanAccount account, DateOnly on)
    {
        var (contract, days) = (account.Contract, Math.Max(1, account.EndsOn.DayNumber - account.BeganOn.DayNumber));
        if (contract.Terms.CashBackRate.IsZero || account.IsStopped || !account.IsOnTime
            || account.Instalments.Any(one => account.DaysPastDue(one, on) > 0))
            return 0;
        var passed = new Rational(Math.Clamp(on.DayNumber - account.BeganOn.DayNumber, 0, days), days);
        var earned = account.IsRepaid
            ? account.CashBack
            : (contract.CashBackFor(account.Commitment).Exact() * passed).RoundTo(account.Currency, RoundingMode.Down);
        return Math.Max(0, (earned + account.CashBackOwed).MinorUnits - loan.Returns.Values
            .Where(one => one is { Direction: PaymentDirection.CashBack, IsReversed: false })
            .Sum(one => one.Amount.MinorUnits));
    }
}
