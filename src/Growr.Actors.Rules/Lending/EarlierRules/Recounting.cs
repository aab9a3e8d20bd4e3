using Growr.Actors.Common;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// Only loans from before release 2.0.0 are counted again (<see cref="EarlierContracts"/>).
/// A loan leaves the <see cref="LoanContract.HasEarlierRules">earlier rules</see> as soon as they ask for more than its
/// agreement allows: above a cap, after a write-off or a new plan, or for a payoff on a day that a due date moved to.
/// It leaves <see cref="LoanContract.AllowsPyramiding"/> and <see cref="ShortPayoffRule.NoRebate"/> in the same way.
/// </summary>
/// <remarks>
/// LIMIT: after a correction, the amount due stays too high until the day's end. And an overcharge can go unnoticed
/// for good if a backdated payment, a reversal or an undone write-off leaves it paid, or if the loan is written off.
/// </remarks>
internal static class Recounting
{
    /// <summary>Whether the account asks for something else than today's rules would.</summary>
    public static bool IsNeeded(LoanAccount account) =>
        MayMatter(account, account.Facts.FindLast(fact => fact is AccountFact.Repaid)?.On ?? account.BeganOn)
        && account.Recounted() is var recounted
        && !(recounted.Instalments.SequenceEqual(account.Instalments) && recounted.Credited == account.Credited);

    /// <summary>Whether a repaid loan has paid more than today's rules ask for. That becomes credit.</summary>
    public static bool WasOvercharged(Loan loan) => loan.Account is { } account
        && (account.IsPyramiding ? account.WithoutPyramiding() : IsNeeded(account) ? account.Recounted() : null)
            is { IsRepaid: true } after
        && after.CreditBalance > account.CreditBalance;

    /// <summary>False for nearly all loans, which so need not be counted twice.</summary>
    /// <param name="account">The loan.</param>
    /// <param name="paidOn">The day of a payment that may settle it.</param>
    public static bool MayMatter(LoanAccount account, DateOnly paidOn) =>
        account.Contract.HasEarlierRules
        && (account.IsStopped
            || account.ScheduleVersion > 1
            || account.Cost > account.Contract.CostMax
            || LateCharges.BelowPrincipal(account).IsNegative
            || (account.Terms.IsFixedPlan && account.Terms.EarlySettlementRebate != EarlySettlementRebate.None
                && Payoff.CountsAs(account, paidOn) != paidOn));

    /// <summary>The loan is counted again, and then a command is decided on.</summary>
    public static Decision<ILoanEvent> Before(
        Loan loan, ILoanCommand command, DateOnly on, EventMeta meta, bool endsPyramiding = false,
        bool givesRebate = false, DateOnly? raisesUntil = null)
    {
        var account = loan.Account!;
        var recount = new LoanRecounted(meta, loan.Key, on, account.Zero, account.Zero)
        {
            EndsPyramiding = endsPyramiding,
            GivesRebate = givesRebate,
            RaisesUntil = raisesUntil,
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
        recount.RaisesUntil is { } day ? RaisedInstalments.RaisingUntil(account, day)
        : recount.GivesRebate ? account.WithMissedRebate()
        : recount.EndsPyramiding ? account.WithoutPyramiding()
        : account.Recounted();
}
