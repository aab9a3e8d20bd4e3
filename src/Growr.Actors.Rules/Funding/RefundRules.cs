using Growr.Actors.Common;
using Growr.Actors.Projects;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Funding;

/// <summary>How much may go back to whom: never more than the repayment plan gives them.</summary>
internal static class RefundRules
{
    /// <summary>Why a refund does not keep the order of the contracts; null if it does.</summary>
    public static Refusal? Fault(FundingAccount account, FundingRow row, LoanSums? told) =>
        // A held one was judged when it was ordered, and its money has left since.
        HeldRefunds.Behind(account, row.Key)?.Amount == row.Amount
            ? null
            : HeldRefunds.Clash(account, row) ?? OrderFault(HeldRefunds.AsIfPaid(account), row, told);

    private static Refusal? OrderFault(FundingAccount account, FundingRow row, LoanSums? told)
    {
        var (view, loans) = (account.View(), account.SumsFrom(told));
        // Senior yield is paid up to its own day; everything else leaves what is owed by today.
        var isSeniorYield = row is { Kind: FundingKind.Yield, Tranche: Tranche.Senior };
        var day = RepaymentPlan.LastDay(view, isSeniorYield || row.ValueDate > loans.On ? row.ValueDate : loans.On);
        var plan = RepaymentPlan.Of(view, day, loans);
        if (OwnerFault(account, plan, row) is { } fault) return fault;
        // The organization may make up for missing cash from elsewhere, as long as no other investor has to.
        if (account.Missing is not null && !IsLimitedByCosts(account, row)
            && !HasOtherInvestors(RepaymentPlan.AtBookValue(view, day, loans), row)
            && OrderFault(account with { Missing = null }, row, told) is null)
            return null;
        if (row.Tranche == Tranche.Junior && account.Senior is { } terms
            && (SeniorRules.JuniorFault(terms, row.Amount) ?? SeniorRules.CoverFault(view, loans, row.Amount))
                is { } kept)
            return kept;
        var max = row is { Kind: FundingKind.Yield, Tranche: Tranche.Junior, IntentId: null }
            ? OwnIncome.Max(view, plan, loans, shared => Max(shared, row))
            : Max(plan, row);
        if (row.Amount > max)
            return Refuse(Codes.InsufficientFunds, $"{row.Amount} is more than this capital's share of the cash. Give "
                + $"at most {max}. If the money has already left, enter it with a reason (proposeRefund).");
        var leaving = RepaymentPlan.HasLosses(view, loans) ? row.Amount + plan.JuniorLost : row.Amount;
        return row is { Kind: FundingKind.Principal, Tranche: Tranche.Junior, OfImportedLoans: false }
            && !account.Capital!.CoversSenior(leaving)
            ? Refuse(Codes.LimitExceeded, "This junior capital covers senior capital. Repay senior capital first.")
            : null;
    }

    /// <summary>Why a refund is not possible in any order: its money is not the receiver's.</summary>
    public static Refusal? OwnerFault(FundingAccount account, RepaymentPlan plan, FundingRow row)
    {
        if (row.OfImportedLoans && row is not { Tranche: Tranche.Junior, IntentId: null })
            return Refuse(Codes.Validation, "Money of imported loans is the organization's own. Give a JUNIOR source "
                + "and no intent.") with
            { Field = "ofImportedLoans" };
        if (row.Kind == FundingKind.Yield) return null;
        var (none, inPlace) = (Money.Zero(row.Amount.Currency), account.Capital!.Find(row.FundingId)!.InPlace);
        var own = LineOf(plan, row)?.Principal ?? none;
        if (row.OfImportedLoans)
            return row.Amount > own
                ? Refuse(Codes.LimitExceeded, $"{row.Amount} is more than has come back from imported loans. Give at "
                    + $"most {own}.")
                : null;
        if (row.IntentId is not null)
            return row.Amount > own
                ? Refuse(Codes.LimitExceeded, $"{row.Amount} is more than this investor has in place through this "
                    + $"source. Give at most {own}.")
                : null;
        return row.Amount > inPlace
            ? Refuse(Codes.LimitExceeded, $"{row.Amount} is more than is in place through this source. Give at "
                + $"most {Money.Max(inPlace, none)}.")
            : null;
    }

    /// <summary>The line that a refund names; null if nothing ever came for it.</summary>
    public static RepaymentLine? LineOf(RepaymentPlan plan, FundingRow row) => row.OfImportedLoans
        ? plan.Imported
        : plan.Lines.FirstOrDefault(line => line.SourceId == row.FundingId && line.IntentId == row.IntentId);

    /// <summary>Junior capital without a contract is the organization's own.</summary>
    public static bool IsOwn(this FundingRow row) => row is { Tranche: Tranche.Junior, IntentId: null };

    /// <summary>Where an organization has investors, own money beyond the cash would be theirs.</summary>
    public static bool IsLimitedByCosts(FundingAccount account, FundingRow row) =>
        row.IsOwn() && account.Missing?.OwedFrom is not null;

    private static bool HasOtherInvestors(RepaymentPlan plan, FundingRow row) => plan.Lines.Any(line =>
        line != LineOf(plan, row) && !OwnIncome.IsOwn(line) && line.Expected.IsPositive);

    private static Money Max(RepaymentPlan plan, FundingRow row)
    {
        var none = Money.Zero(row.Amount.Currency);
        var (owed, now) = LineOf(plan, row) is { } named ? PartOf(named) : (none, none);
        if (row.IntentId is not null || row.OfImportedLoans || now < owed) return now;
        // Beyond what came without an intent, it goes to the source's intents in proportion to what they are owed.
        var others = plan.Lines.Where(line => line.SourceId == row.FundingId && line.IntentId is not null)
            .Select(PartOf).Where(one => one.Owed.IsPositive).ToList();
        if (others.Count == 0) return now;
        var all = others.Aggregate(none, (sum, one) => sum + one.Owed);
        var share = others.Min(one => one.Now.Exact() / one.Owed.Exact());
        return now + (all.Exact() * share).RoundTo(none.Currency, RoundingMode.Down);

        (Money Owed, Money Now) PartOf(RepaymentLine line) =>
            row.Kind == FundingKind.Yield ? (line.Yield, line.YieldNow) : (line.Principal, line.PrincipalNow);
    }
}
