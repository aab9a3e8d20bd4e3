using Growr.Actors.Lending;

namespace Growr.Features.Loans;

/// <summary>Asks the rules of a loan about a command without sending it, so that no proposal waits in vain.</summary>
internal static class LoanTrial
{
    /// <exception cref="RefusedError">As the loan would refuse the command now.</exception>
    public static void RequireAccepted(this Call call, ILoanCommand command) =>
        EntityTrial.RequireAccepted(call.Node, Loan.Empty(command.EntityId), command);

    /// <exception cref="RefusedError">LIMIT_EXCEEDED: the cost cap leaves no room for the plan's interest.</exception>
    public static void RequireWithinCostCap(Call call, LoanQueries.GetRescheduled plan)
    {
        if (Proposing.CostFault(Stored(call, plan.EntityId), plan) is { } fault)
            throw new RefusedError(fault);
    }

    /// <exception cref="RefusedError">LIMIT_EXCEEDED: the cost cap would cut what the borrower is to sign.</exception>
    public static async Task RequireSignableAsync(Call call, LoanKey loan)
    {
        if (CostCap.SigningFault(Stored(call, call.IdOf(loan)), await call.TodayAsync()) is { } fault)
            throw new RefusedError(fault);
    }

    private static Loan Stored(Call call, EntityId id) => call.Node.Journal.ReadOf([id], long.MaxValue)
        .Aggregate(Loan.Empty(id), (state, stored) => state.Apply((ILoanEvent)stored.Event));
}
