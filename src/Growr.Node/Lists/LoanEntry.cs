using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Node.Lists;

/// <summary>What lists, searches and sums need of a <see cref="LoanView"/>.</summary>
public sealed record LoanEntry(
    LoanKey Key, ProjectKey ProjectKey, string UserDid, LoanStatus Status, Money ContractAmount, Money Repaid,
    Money Outstanding, Money OutstandingPrincipal, Money Recovered, int DaysPastDue, DateOnly AppliedOn,
    bool IsPaidOut, bool IsRescheduledNotCured, DateOnly? NextDueOn) : LinkedRow(ProjectKey, UserDid)
{
    public override string Id => BookKeys.Loan(ProjectKey, Key.Value);

    /// <summary>Whether it ran before its organization came here.</summary>
    public bool IsImported { get; init; }

    public Money? WrittenOffPrincipal { get; init; }

    public DateOnly? StartDate { get; init; }

    /// <summary>As in <see cref="LoanView.LoanRef"/>.</summary>
    public string Ref { get; init; } = "";

    /// <summary>Whether it was more than 30 days late at its last event, as the book has it.</summary>
    public bool IsMarkedLate { get; init; }

    public required LoanPosition Position { get; init; }

    public LoanWaits Waits { get; init; }

    public int Branch { get; init; }

    public int? Purpose { get; init; }

    public long Version { get; init; }

    /// <summary>The first day on which these figures can be outdated without an event.</summary>
    public DateOnly? AgesOn { get; init; }

    /// <summary>The first day whose end can change the loan.</summary>
    public DateOnly? WakesOn { get; init; }

    /// <summary>Its number of <see cref="CapitalCheck"/>, as it was stored.</summary>
    internal long Check { get; init; }

    /// <summary>Its <see cref="LoanFlows"/>.</summary>
    internal string Flows { get; init; } = "";

    /// <summary>
    /// Sorts loans for an investor, who learns the month of a payout but not its day. Those that are not paid out yet
    /// come first, and then the newest month.
    /// </summary>
    public static string PlaceAmongNewest(DateOnly? paidOutOn, string loanRef) =>
        $"{(paidOutOn is { } day ? 999_999 - day.Year * 12 - day.Month : 0):D6}/{loanRef}";

    /// <summary>Where it stands for an investor.</summary>
    public string PublicPlace(bool isNewestFirst) => isNewestFirst ? PlaceAmongNewest(StartDate, Ref) : Ref;

    /// <summary>A loan as it shows itself on a day; null while it is only an application.</summary>
    public static LoanEntry? Of(Loan state, DateOnly? today) =>
        ViewOf(state, today) is { } loan ? Of(state, loan, today) : null;

    internal static LoanView? ViewOf(Loan state, DateOnly? today) =>
        state.Answer(new LoanQueries.GetLoan(state.Id) { On = today }) as LoanView;

    internal static LoanEntry Of(Loan state, LoanView loan, DateOnly? today)
    {
        var on = today > state.Account?.AsOf ? today.Value : state.Account?.AsOf ?? default;
        var lateOn = OldestDebtOf(state.Account) is { } due ? (today > due ? today : due)?.AddDays(1) : null;
        // A row has the principal of the plan, which no day changes.
        if (state.Account?.NextCapitalisedOn(on) is not null)
            loan = loan with { OutstandingPrincipal = state.Account.OutstandingPrincipal };
        var entry = new LoanEntry(
            loan.Key, loan.ProjectKey, loan.UserDid, loan.Status, loan.ContractAmount, loan.RepaidAmount,
            loan.OutstandingAmount, loan.OutstandingPrincipal, loan.RecoveredAfterWriteOff, loan.DaysPastDue,
            loan.AppliedOn, loan.Disbursement is not null, loan.IsRescheduledNotCured, NextDueOf(loan))
        {
            IsImported = loan.Opening is not null && loan.Status != LoanStatus.Cancelled,
            WrittenOffPrincipal = loan.WrittenOffPrincipal,
            StartDate = loan.StartDate,
            Ref = loan.LoanRef,
            Branch = loan.Branch,
            Purpose = loan.Purpose,
            IsMarkedLate = state.DaysPastDue > 30,
            Position = LoanPosition.Of(loan),
            Waits = WaitsOf(loan) | (GuaranteeViews.NeedsOffice(state) ? LoanWaits.Guarantor : 0)
                | (GuaranteeViews.NeedsMoreThanNews(state) ? LoanWaits.GuarantorAction : 0)
                | (GuaranteeViews.HasDoubtfulGuarantor(state) ? LoanWaits.GuarantorCheck : 0),
            Version = loan.Version,
            AgesOn = ChangesAfter(state, on).Append(lateOn).Min(),
            WakesOn = LoanDays.NextChangeOn(state),
        };
        return entry with
        {
            Check = CapitalCheck.Of(entry),
            Flows = LoanFlows.Of(loan, state.Account?.UnearnedPrincipal(on) ?? default, MovedBy(state, entry),
                Exposure.Of(state.Account), entry.IsMarkedLate, LoanDays.DueDatesOf(state), state.Account,
                SecuredPrincipal.Of(state)),
        };
    }

    /// <summary>Without interest of days to come, which the plan already lists as principal.</summary>
    public Money PrincipalOwed() =>
        OutstandingPrincipal - new Money(LoanFlows.UnearnedIn(Flows), OutstandingPrincipal.Currency);

    public override IEnumerable<Share> Shares()
    {
        var all = LoanSum.ShareOf(this);
        List<Share> shares = [all, .. LoanFlows.SharesOf(Flows, all.Key)];
        if (NextDueOn is { } due)
            shares.Add(By(SumKind.ByDay, due.DayNumber));
        if (DaysPastDue > 0)
            shares.Add(By(SumKind.ByDaysLate, DaysPastDue));
        return CapitalShares().Concat(shares).Concat(In(BranchScope.Stored(Branch))).Concat(In(Owner.Agent?.Value));

        IEnumerable<Share> In(string? scope) =>
            scope is null ? [] : shares.Select(share => share with { Key = share.Key with { Scope = scope } });

        Share By(SumKind kind, int slot) => all with { Key = all.Key with { Kind = kind, Slot = slot } };
    }

    public LoanRisk RiskOn(DateOnly on) =>
        LoanRisk.Of(ContractAmount.Currency, [.. Exposures().Select(ExposureSums.Read)], on);

    internal IEnumerable<RowSum> Exposures() => FlowsOf(SumKind.Exposure);

    internal IEnumerable<RowSum> FlowsOf(SumKind kind) => LoanFlows.SharesOf(Flows, LoanSum.ShareOf(this).Key)
        .Where(share => share.Key.Kind == kind).Select(RowSum.Of);

    internal IEnumerable<Share> CapitalShares()
    {
        var key = new SumKey(SumKind.Capital, 0, ProjectKey.Value, ContractAmount.Currency.Code, 0);
        yield return new(
            key, Position.Lent.MinorUnits, Position.Lost.MinorUnits, Position.CashBack.MinorUnits,
            Position.SharesDeposit ? Position.Deposit.MinorUnits : 0);
        yield return new(
            key with { Kind = SumKind.Check }, Position.Deposit.MinorUnits, Position.DepositReturned.MinorUnits, Check);
    }

    private static LoanCash MovedBy(Loan state, LoanEntry entry)
    {
        var none = Money.Zero(entry.ContractAmount.Currency);
        var collected = (state.Account?.Allocations.Values ?? []).SelectMany(one => one.Lines)
            .Aggregate(none, (sum, line) => sum + line.Principal + line.Interest + line.Fee + line.Penalty);
        var paidOut = entry is { IsPaidOut: true, IsImported: false } ? state.Contract!.Outlay : none;
        return new(paidOut, state.Returns.Values
            .Where(one => one is { Direction: PaymentDirection.CashBack, IsReversed: false })
            .Aggregate(collected, (sum, one) => sum - one.Amount));
    }

    private static DateOnly? NextDueOf(LoanView loan) => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted
        ? loan.Schedule.Where(line => line.SettledOn is null && !line.Total().IsZero).Min(line => (DateOnly?)line.Due)
        : null;

    /// <summary>The next days on which interest becomes principal, and on which a new plan is kept.</summary>
    internal static IEnumerable<DateOnly?> ChangesAfter(Loan state, DateOnly on) =>
        new[] { state.Account?.NextCapitalisedOn(on), Curing.DueOn(state) }.Where(day => day > on);

    internal static DateOnly? OldestDebtOf(LoanAccount? account) => account?.Instalments
        .Where(one => !one.IsSettled).Select(one => (DateOnly?)one.PayBy).Append(account.OverdrawnDueOn).Min();

    private static LoanWaits WaitsOf(LoanView loan) =>
        (loan is { Status: LoanStatus.Approved, Signature: null } ? LoanWaits.Signature : 0)
        | (loan is { Status: LoanStatus.Approved, Signature: not null, PayoutUnderWay: null, MisenteredPayout: null }
            ? LoanWaits.Payout
            : 0)
        | (loan is { MisenteredPayout: not null, PayoutUnderWay: null } ? LoanWaits.PayoutEntry : 0)
        | (loan.Collateral?.Any(item => item.Status == CollateralStatus.ToHandBack) == true ? LoanWaits.HandingBack : 0)
        | (loan.Proposal is not null ? LoanWaits.SecondAdmin : 0)
        | (loan.OwnCredit().IsPositive && loan.PayoutUnderWay is null ? LoanWaits.Refund : 0);
}

/// <summary>What a loan waits for.</summary>
[Flags]
public enum LoanWaits
{
    None = 0, Signature = 1, Payout = 2, SecondAdmin = 4, Refund = 8, PayoutEntry = 16, Guarantor = 64,
    HandingBack = 256, GuarantorCheck = 512, GuarantorAction = 1024,
}
