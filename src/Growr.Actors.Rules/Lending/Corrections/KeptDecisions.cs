using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// A payout that is entered again opens a new account. The bounce fees, waivers and pauses that admins have approved
/// for the wrong entry's account hold for this one too, unless they date from before the new payout.
/// </summary>
internal static class KeptDecisions
{
    public static bool AreAny(Loan loan, DateOnly paidOutOn) =>
        loan.MisenteredAccount is { } wrong && (FactsOf(wrong, paidOutOn).Any() || !wrong.Pauses.IsEmpty);

    /// <summary>The loan with its new account. A fee that this lacks can be charged again.</summary>
    public static Loan Opened(Loan loan, LoanAccount account, LoanDisbursed payout)
    {
        if (payout.KeepsDecisions && loan.MisenteredAccount is { } wrong)
        {
            account = wrong.Pauses.Aggregate(account, (paused, pause) => paused.Pause(pause));
            account = FactsOf(wrong, payout.On).Aggregate(account, (before, fact) => before.Add(fact));
        }
        var charged = account.Facts.OfType<AccountFact.Charged>().Select(fee => fee.Payment);
        return loan.Receipts.Keys.Except(charged).Aggregate(
            loan with { Account = account, MisenteredAccount = null },
            (opened, payment) => BounceFees.Noted(opened, payment, fee: null));
    }

    /// <summary>What an account of the wrong payout would have been with the right one, with all its money.</summary>
    public static LoanAccount AsPaidOutWith(LoanAccount right, LoanAccount wrong)
    {
        var opened = LoanAccount.Open(right.Contract, right.DisbursedOn) with
        {
            Pauses = wrong.Pauses,
            Meetings = wrong.Meetings,
            Facts = wrong.Facts.RemoveAll(fact => fact.On < right.DisbursedOn || fact is AccountFact.Rescheduled),
        };
        return opened.WithMeetings(wrong.CancelledMeetings, wrong.InsertedMeetings);
    }

    private static IEnumerable<AccountFact> FactsOf(LoanAccount wrong, DateOnly paidOutOn) =>
        wrong.Facts.Where(fact => fact is AccountFact.Charged or AccountFact.Waived && fact.On >= paidOutOn);
}
