using Growr.Actors.Common;
using Growr.Actors.Projects;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Funding;

/// <summary>
/// What missing cash has taken from investors is a debt of the organization, and no loss until it is written off.
/// Only the plan that people read has it. Refunds and covers use <see cref="RepaymentPlan.Of"/>, so the debt is never
/// paid out, and covers nothing.
/// </summary>
// A write-off does not forgive the debt, or the lender could pass its costs to its investors.
public static class CostDebt
{
    /// <summary>The repayment plan, in which investors are owed what missing cash has taken from them.</summary>
    public static RepaymentPlan PlanOf(FundingView account, DateOnly asOf, LoanSums loans)
    {
        var plan = RepaymentPlan.Of(account, asOf, loans);
        if (account.Missing?.Gone() is not { } missing || !missing.IsOwedOn(loans.On) || !missing.Lost().IsPositive)
            return plan;
        var gone = LinesWith(missing.Changes);
        var writtenOff = LinesWith(WrittenOff(account, loans.On));
        return plan with { Lines = [.. plan.Lines.Select((line, at) => WithDebt(line, gone[at], writtenOff[at]))] };

        IReadOnlyList<RepaymentLine> LinesWith(IEnumerable<DatedAmount> changes)
        {
            var lost = MissingCash.None(account.Currency).Plus(changes) with { OwedFrom = missing.OwedFrom };
            return RepaymentPlan.Of(account with { Missing = lost }, asOf, loans).Lines;
        }
    }

    /// <summary>What the organization owes to all investors of a project today.</summary>
    public static Money Of(FundingView account, LoanSums loans) =>
        PlanOf(account, RepaymentPlan.LastDay(account, loans.On), loans).CostDebt;

    /// <summary>The costs that the organization's own capital and income have borne. People read only the rest of
    /// <see cref="MissingCash.Total"/> as missing.</summary>
    public static Money BorneByLender(FundingView account, LoanSums loans)
    {
        var none = Money.Zero(account.Currency);
        if (account.Missing is not { Costs: { } costs } missing)
            return none;
        var borneByInvestors = Of(account with { CostWriteOffs = null }, loans);
        return Money.Max(none, Money.Min(costs, missing.Total() - borneByInvestors));
    }

    /// <summary>The part of the debt that becomes a loss if lost cash is written off up to an amount.</summary>
    public static Money ToWriteOff(FundingView account, LoanSums loans, Money lostCash)
    {
        var after = account with { CostWriteOffs = [.. account.CostWriteOffs ?? [], new(loans.On, lostCash)] };
        return Of(account, loans) - Of(after, loans);
    }

    public static Refusal NothingToWriteOff => Refuse(Codes.IllegalState, "This project has no debt for costs.");

    internal static Decision<IFundingEvent> WriteOff(
        FundingAccount account, MissingCashCommands.WriteOffLostCash command, EventMeta meta)
    {
        var view = account.View();
        var loans = command.Loans!;
        var lostCash = Money.Min(command.LostCash, view.MissingOrNone().Gone().Lost());
        var debt = ToWriteOff(view, loans, lostCash);
        return debt.IsPositive
            ? Accept<IFundingEvent>(
                new MissingCashEvents.LostCashWrittenOff(meta, account.Key, loans.On, lostCash, debt, command.Reason))
            : NothingToWriteOff;
    }

    // What comes back lowers the part that is written off, and later costs do not raise it again.
    private static IEnumerable<DatedAmount> WrittenOff(FundingView account, DateOnly today)
    {
        if (account.CostWriteOffs?.LastOrDefault(writeOff => writeOff.On <= today) is not var (writtenOn, limit))
            yield break;
        var lost = Money.Zero(account.Currency);
        var written = lost;
        foreach (var change in account.MissingOrNone().Gone().Changes)
        {
            lost += change.Amount;
            var now = Money.Min(lost, change.On <= writtenOn ? limit : written);
            yield return new(change.On, now - written);
            written = now;
        }
    }

    private static RepaymentLine WithDebt(RepaymentLine line, RepaymentLine gone, RepaymentLine writtenOff)
    {
        var debt = line.Tranche == Tranche.Senior
            ? gone.Lost - writtenOff.Lost
            : (gone.LostCash - writtenOff.LostCash) ?? gone.LostCash;
        if (OwnIncome.IsOwn(line))
            return line;
        if (debt is not { IsPositive: true } owed)
            return line with { Lost = Money.Max(line.Lost, gone.Lost) };
        var notLost = Money.Min(owed, gone.Lost);
        return line with { Lost = gone.Lost - notLost, CostDebt = owed, ProfitOwed = owed - notLost };
    }
}
