using Growr.Actors.Common;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// Only loans from before release 2.0.0 are counted again (<see cref="EarlierContracts"/>).
/// A loan leaves the <see cref="LoanContract.HasEarlierRules">earlier rules</see> as soon as they ask for more than its
/// agreement allows: above a cap, after a write-off or a new plan, or for a payoff on a day that a due date moved to.
/// It leaves <see cref="LoanContract.AllowsPyramiding"/> and <see cref="ShortPayoffRule.NoRebate"/> in the same way.
/// </summary>
internal static class Recounting
{
    /// <summary>Whether the account asks for something else than today's rules would.</summary>
    public static bool IsNeeded(LoanAccount account) => MayMatter(account) && Differ(account, account.Recounted());

    /// <summary>
    /// Whether a loan that has ended was asked for more than today's rules allow. What was paid of it becomes credit.
    /// </summary>
    public static bool WasOvercharged(Loan loan)
    {
        if (loan is not { Status: LoanStatus.Repaid or LoanStatus.WrittenOff, Account: { } account }
            || !(MayMatter(account) || account.IsPyramiding || account.HasMissedRebate
                || RaisedInstalments.MayHaveMattered(account)))
            return false;
        var after = WithoutEarlierRules(account);
        return loan.Status == LoanStatus.WrittenOff
            ? Differ(account, after)
            : after.IsRepaid && after.CreditBalance > account.CreditBalance;
    }

    /// <summary>False for a loan that has met nothing to which a cap applies. It need not be counted twice.</summary>
    public static bool MayMatter(LoanAccount account) =>
        account.Contract.HasEarlierRules
        && (account.IsStopped
            || account.ScheduleVersion > 1
            || account.Penalties.IsPositive
            || !account.Waivers.IsEmpty
            || account.Capitalised.IsPositive
            || account.Cost > account.Contract.CostMax
            || (account.Terms.GivesRebate() && account.Instalments.Any(one => one.PayBy != one.DueOn)));

    /// <summary>
    /// Accepts the events of a correction. If they would make an earlier rule matter, the loan first leaves that rule.
    /// </summary>
    public static Decision<ILoanEvent> Correction(
        Loan loan, ILoanCommand command, ILoanEvent[] events, DateOnly on, EventMeta meta)
    {
        var corrected = events.Aggregate(loan, (before, @event) => before.Apply(@event));
        if (corrected is not { Status: not LoanStatus.Cancelled, Account: { } account })
            return Decision.Accept(events);
        if (account.Contract.HasEarlierRules && IsNeeded(account.AdvanceTo(on)))
            return Before(loan, command, on, meta);
        if (account.IsPyramiding)
            return Before(loan, command, on, meta, endsPyramiding: true);
        if (account.HasMissedRebate)
            return Before(loan, command, on, meta, givesRebate: true);
        return RaisedInstalments.MustEnd(corrected)
            ? RaisedInstalments.End(loan, command, on, meta)
            : Decision.Accept(events);
    }

    /// <summary>The loan is counted again, and then a command is decided on.</summary>
    public static Decision<ILoanEvent> Before(
        Loan loan, ILoanCommand command, DateOnly on, EventMeta meta, bool endsPyramiding = false,
        bool givesRebate = false, DateOnly? raisesUntil = null, bool endsAllRules = false)
    {
        var account = loan.Account!;
        var recount = new LoanRecounted(meta, loan.Key, on, account.Zero, account.Zero)
        {
            EndsPyramiding = endsPyramiding,
            GivesRebate = givesRebate,
            RaisesUntil = raisesUntil,
            EndsAllRules = endsAllRules,
        };
        var after = After(account, recount);
        var lowered = Money.Max(account.Zero, Owed(account) - Owed(after));
        ILoanEvent[] first =
        [
            recount with { Lowered = lowered, OutstandingAfter = after.Outstanding },
            .. Repaying.Consequences(loan, after, on, meta),
        ];
        return loan.Then(first, command, meta);

        static Money Owed(LoanAccount one) => one.Outstanding - one.CreditBalance;
    }

    public static LoanAccount After(LoanAccount account, LoanRecounted recount) =>
        recount.EndsAllRules ? WithoutEarlierRules(account)
        : recount.RaisesUntil is { } day ? RaisedInstalments.RaisingUntil(account, day)
        : recount.GivesRebate ? account.WithMissedRebate()
        : recount.EndsPyramiding ? account.WithoutPyramiding()
        : account.Recounted();

    public static LoanAccount WithoutEarlierRules(LoanAccount account)
    {
        var recounted = RaisedInstalments.RaisingUntil(account.Recounted().WithoutPyramiding(), account.BeganOn);
        return account.Contract.ShortPayoffs == ShortPayoffRule.NoRebate ? recounted.WithMissedRebate() : recounted;
    }

    private static bool Differ(LoanAccount one, LoanAccount other) =>
        !one.Instalments.SequenceEqual(other.Instalments) || one.Credited != other.Credited;
}
