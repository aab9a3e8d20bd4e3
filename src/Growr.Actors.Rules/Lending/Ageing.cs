using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>What passing days do to a loan. A day that leaves no mark leaves no event, so ending it twice changes nothing.</summary>
internal static class Ageing
{
    public static Decision<ILoanEvent> Decide(Loan loan, EndDay day, EventMeta meta) => loan.Status switch
    {
        LoanStatus.Draft when loan.Application!.DecideUntil is { } last =>
            Expire(loan, loan.Application.On, last.DayNumber - loan.Application.On.DayNumber, day, meta)
            ?? AlreadyDone<ILoanEvent>(),
        // Nobody can approve it any more, and until it is over its borrower cannot apply anew.
        LoanStatus.Draft when meta.At >= loan.Application!.Verification.ExpiresAt =>
            Accept<ILoanEvent>(new LoanCancelled(meta, loan.Key, CancelCause.Expired,
                "The application was not decided on while the check of the borrower's credentials was valid.")),
        LoanStatus.Draft => Expire(loan, loan.Application!.On, DraftDaysMax, day, meta) ?? AlreadyDone<ILoanEvent>(),
        // The borrower has the money, so neither the approval nor the signature may lapse.
        LoanStatus.Approved when loan.MisenteredPayout is not null => AlreadyDone<ILoanEvent>(),
        LoanStatus.Approved =>
            Expire(loan, loan.ApprovedOn!.Value, LoanTerms.ApprovedDaysMax, day, meta) ?? Renew(loan, day, meta),
        LoanStatus.Disbursed or LoanStatus.Defaulted => Passed(loan, day, meta) is { } first
            ? loan.Then([first, .. Excusing.EndIfRepaid(loan, first)], day, meta)
            : Age(loan, loan.Account!, day, meta),
        LoanStatus.Repaid or LoanStatus.WrittenOff when Passed(loan, day, meta) is { } moved =>
            loan.Then([moved], day, meta),
        LoanStatus.WrittenOff when GuaranteeConsequences.Warnings(loan, day.On, meta) is [_, ..] due => Accept(due),
        _ => AlreadyDone<ILoanEvent>(),
    };

    /// <summary>What a reversal makes owed again gets its due day back, which otherwise waits for the day's end.
    /// </summary>
    public static LoanAged? OverdraftDueAgain(Loan loan, EventMeta meta)
    {
        var account = loan.Account!.WithOverdrawnDue(loan.Account.OverdrawnSince);
        if (account.OverdrawnDueOn == loan.Account.OverdrawnDueOn)
            return null;
        var arrears = account.ArrearsOn(account.AsOf);
        return new(meta, loan.Key, account.AsOf, arrears.DaysPastDue, arrears.Bucket, arrears.Total, account.Zero)
        {
            OverdrawnDueOn = account.OverdrawnDueOn,
        };
    }

    private static Decision<ILoanEvent>? Expire(Loan loan, DateOnly sinceOn, int daysMax, EndDay day, EventMeta meta) =>
        day.On >= sinceOn.AddDays(daysMax) && loan.PayoutUnderWay is null
            ? Accept<ILoanEvent>(new LoanCancelled(meta, loan.Key, CancelCause.Expired,
                $"The loan was not continued for {daysMax} days."))
            : null;

    /// <summary>
    /// If a payout tomorrow would cost much more than the agreement's table, it needs one with a new table.
    /// </summary>
    private static Decision<ILoanEvent> Renew(Loan loan, EndDay day, EventMeta meta) =>
        loan.PayoutUnderWay is null && day.On >= (loan.PlannedOn ?? loan.Application!.On)
        && SignedTable.InterestIfExceeded(loan, day.On.AddDays(1)) is not null
            ? Accept<ILoanEvent>(new AgreementRenewed(meta, loan.Key, day.On.AddDays(1)))
            : AlreadyDone<ILoanEvent>();

    /// <summary>What the day has changed before anything is counted as late.</summary>
    private static ILoanEvent? Passed(Loan loan, EndDay day, EventMeta meta) =>
        day.On >= loan.Offer?.UntilOn ? new PlanOfferEnded(meta, loan.Key)
        : Excusing.Moved(loan, day.On, day.NextWorkingOn, meta);

    private static Decision<ILoanEvent> Age(Loan loan, LoanAccount account, EndDay day, EventMeta meta)
    {
        if (day.On < account.AsOf) return AlreadyDone<ILoanEvent>();
        if (account.Corrected() is { IsRepaid: true } corrected && !account.IsRepaid) return Correct(loan, account, corrected, meta);
        var aged = account.AdvanceTo(day.On).WithOverdrawnDue(account.OverdrawnSince ?? day.On);
        if (Recounting.IsNeeded(aged)) return Recounting.Before(loan, day, day.On, meta);
        if (aged.StrandedRest(day.On).IsPositive) return Waive(loan, account, meta);
        var arrears = aged.ArrearsOn(day.On);
        var posted = aged.Penalties - account.Penalties;
        var defaults = loan.Status == LoanStatus.Disbursed && arrears.DaysPastDue > 0
            && (arrears.DaysPastDue > loan.Contract!.Terms.DefaultAfterDays || Defaulting.WasHidden(loan, aged));
        var keptOn = Curing.DueOn(loan);
        var cures = keptOn <= day.On && Curing.EndsDefault(loan, aged);
        var keepsPlan = cures || (keptOn <= day.On && keptOn > account.AsOf);
        if (!defaults && !keepsPlan && arrears.DaysPastDue == loan.DaysPastDue && posted.IsZero
            && aged.OverdrawnDueOn == account.OverdrawnDueOn) return AlreadyDone<ILoanEvent>();
        var marked = new LoanAged(meta, loan.Key, day.On, arrears.DaysPastDue, arrears.Bucket, arrears.Total, posted) { OverdrawnDueOn = aged.OverdrawnDueOn };
        if (cures) return Accept<ILoanEvent>(marked, new LoanCured(meta, loan.Key, day.On));
        return defaults
            ? Accept<ILoanEvent>(marked, new LoanDefaulted(meta, loan.Key, day.On, arrears.DaysPastDue, aged.OutstandingPrincipal))
            : Accept<ILoanEvent>(marked);
    }

    /// <summary>The rest counts as settled on the day since when no more than that was unpaid.</summary>
    private static Decision<ILoanEvent> Waive(Loan loan, LoanAccount account, EventMeta meta)
    {
        var on = account.Facts.OfType<AccountFact.Repaid>().Select(one => one.On).Append(account.EndsOn).Max();
        var after = account.Add(new AccountFact.RestWaived(on));
        var waived = new RestWaived(meta, loan.Key, on, account.AdvanceTo(on).Outstanding - after.Outstanding, after.Outstanding);
        return Accept<ILoanEvent>([waived, .. Repaying.Consequences(loan, after, on, meta)]);
    }

    /// <summary>By the first release's rules something was owed for interest that had been paid ahead; by today's the loan is repaid.</summary>
    private static Decision<ILoanEvent> Correct(Loan loan, LoanAccount account, LoanAccount corrected, EventMeta meta)
    {
        var on = account.Facts.OfType<AccountFact.Repaid>().Max(one => one.On);
        var waived = new RestWaived(meta, loan.Key, on, account.Outstanding, corrected.Outstanding) { IsCorrected = true };
        return Accept<ILoanEvent>([waived, .. Repaying.Consequences(loan, corrected, on, meta)]);
    }

    private const int DraftDaysMax = 7;
}
