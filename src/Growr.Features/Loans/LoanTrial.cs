using Growr.Actors.Lending;

namespace Growr.Features.Loans;

/// <summary>Asks the rules of a loan about a command without sending it, so that no proposal waits in vain.</summary>
internal static class LoanTrial
{
    /// <exception cref="RefusedError">As the loan would refuse the command now.</exception>
    public static void RequireAccepted(this Call call, ILoanCommand command)
    {
        var loan = call.Node.Journal.ReadOf([command.EntityId], long.MaxValue)
            .Aggregate(Loan.Empty(command.EntityId), (state, stored) => state.Apply((ILoanEvent)stored.Event));
        var meta = new EventMeta(call.Tenant, command.CommandId, CommandDigest: "", command.By, call.Now);
        if (loan.Decide(command, meta) is Decision<ILoanEvent>.Refused refused)
            throw new RefusedError(refused.Refusal);
    }
}
