using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Funding.FundingCommands;
using static Growr.Actors.Funding.FundingEvents;

namespace Growr.Actors.Funding;

/// <summary>
/// Money that has left in another order than the contracts say. One admin enters it with a reason, another confirms it,
/// and the account keeps who got less because of it.
/// </summary>
internal static class OutOfOrderRefunds
{
    public static Decision<IFundingEvent> Decide(FundingAccount account, IFundingCommand command, EventMeta meta) =>
        command switch
        {
            _ when command.By == ActorId.System => Refuse(Codes.Forbidden, "The node cannot do this by itself: one "
                + "admin proposes it, and another one confirms it."),
            ProposeRefund propose => Propose(account, propose, meta),
            ConfirmRefund confirm => Confirm(account, confirm, meta),
            RejectRefund reject => Open(account, reject.FundingKey) is null
                ? NothingProposed
                : Accept<IFundingEvent>(new RefundRejected(meta, account.Key, reject.FundingKey)),
            _ => throw new UnreachableException(command.GetType().Name),
        };

    public static ImmutableList<OutOfOrderRefund> Apply(ImmutableList<OutOfOrderRefund> all, IFundingEvent @event) =>
        @event switch
        {
            RefundProposed e => all.Add(new OutOfOrderRefund(e.Row, e.Reason, e.Meta.By, null, [])),
            RefundRejected e => all.RemoveAll(one => one.Row.Key == e.FundingKey),
            RefundConfirmed e => all.ConvertAll(one =>
                one.Row.Key == e.FundingKey ? one with { ConfirmedBy = e.Meta.By, Losses = e.Losses } : one),
            _ => throw new UnreachableException(@event.GetType().Name),
        };

    public static ImmutableList<OutOfOrderRefund> Unconfirmed(ImmutableList<OutOfOrderRefund> all, FundingKey key) =>
        all.ConvertAll(one => one.Row.Key == key ? one with { ConfirmedBy = null, Losses = [] } : one);

    private static Decision<IFundingEvent> Propose(FundingAccount account, ProposeRefund propose, EventMeta meta)
    {
        var row = FundingRowRules.Described(propose.Row with { IsOutOfOrder = true }, account.Capital!);
        if (account.OutOfOrder.Exists(one => one.Row.Key == row.Key)) return FundingRowRules.KeyIsTaken;
        if (account.OutOfOrder.Count(one => one.ConfirmedBy is null) >= OpenMax)
            return Refuse(Codes.LimitExceeded, $"{OpenMax} refunds wait for a second admin. Confirm or reject them "
                + $"first.");
        return Fault(account, row) is { } fault
            ? fault
            : Accept<IFundingEvent>(new RefundProposed(meta, account.Key, row, propose.Reason));
    }

    private static Decision<IFundingEvent> Confirm(FundingAccount account, ConfirmRefund confirm, EventMeta meta)
    {
        if (Open(account, confirm.FundingKey) is not { Row: var row } proposal) return NothingProposed;
        if (proposal.ProposedBy == confirm.By && !confirm.IsAlone)
            return Refuse(Codes.Forbidden, "You cannot confirm your own proposal. Another admin has to do it.");
        if (Fault(account, row) is { } fault) return fault;
        row = JuniorShares.Mark(row, confirm.Loans);
        var after = account.Apply(new FundingRepaid(meta, account.Key, row));
        var losses = Losses(account.View(), after.View(), row, account.SumsFrom(confirm.Loans));
        return Accept<IFundingEvent>(
            new RefundConfirmed(meta, account.Key, row.Key, losses), FundingRowRules.Entered(account, row, meta));
    }

    private static Refusal? Fault(FundingAccount account, FundingRow row)
    {
        if (account.Rows.Find(row.Key) is not null) return FundingRowRules.KeyIsTaken;
        var cash = account.Balance.Available + account.Balance.Income;
        if (RefundRules.IsLimitedByCosts(account, row))
            cash -= Money.Min(cash, account.Missing!.Total());
        return FundingRowRules.RowFault(account.Capital!, row)
            ?? HeldRefunds.Clash(account, row)
            ?? RefundRules.OwnerFault(account, account.Plan(row.ValueDate), row)
            ?? (row.Amount > cash
                ? Refuse(Codes.InsufficientFunds, $"{row.Amount} is more than is free: the rest is lent or reserved. "
                    + $"Give at most {cash}.")
                : null);
    }

    /// <summary>Who gets less because of it: of today's cash, or of what the running loans will bring.</summary>
    private static ImmutableArray<InvestorLoss> Losses(FundingView before, FundingView after, FundingRow row,
        LoanSums loans)
    {
        var day = RepaymentPlan.LastDay(after, loans.On);
        var now = Drops(RepaymentPlan.Of(before, day, loans), RepaymentPlan.Of(after, day, loans), row);
        var later = Drops(RepaymentPlan.AtBookValue(before, day, loans), RepaymentPlan.AtBookValue(after, day, loans),
            row);
        return [.. now.Zip(later, (one, other) => one.Amount > other.Amount ? one : other)
            .Where(one => one.Amount.IsPositive)];
    }

    private static IEnumerable<InvestorLoss> Drops(RepaymentPlan before, RepaymentPlan after, FundingRow row)
    {
        var receiver = RefundRules.LineOf(before, row);
        return from was in before.Lines
               where was != receiver
               join now in after.Lines on (was.SourceId, was.IntentId) equals (now.SourceId, now.IntentId)
               let received = was.Principal + was.Yield - now.Principal - now.Yield
               select new InvestorLoss(was.SourceId, was.IntentId,
                   was.PrincipalNow + was.YieldNow - now.PrincipalNow - now.YieldNow - received);
    }

    private static OutOfOrderRefund? Open(FundingAccount account, FundingKey key) =>
        account.OutOfOrder.Find(one => one.Row.Key == key && one.ConfirmedBy is null);

    private static Refusal NothingProposed =>
        Refuse(Codes.NotFound, "No such refund waits for a second admin.");

    private const int OpenMax = 20;
}
