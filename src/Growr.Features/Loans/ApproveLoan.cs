using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Approves a loan in status DRAFT. Its money is reserved from then on.</summary>
/// <param name="Key">Key of the loan.</param>
[Needs(Act.MoveLoans)]
internal sealed record ApproveLoan(LoanKey Key) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        if (await call.LoanAsync(Key) is { Status: LoanStatus.Draft, PayoutAmount: var payout } loan
            && await FreeCapital.ShortOfAsync(call.Node, call.Tenant, loan.ProjectKey, payout) is { } free
            && !await call.Node.Entities.HasDone(call.IdOf(Key), call.Command))
            throw new RefusedError(
                Codes.InsufficientFunds, $"The project has too little free capital for {payout}: {free} is free.");
        return await call.DecideAsync(Key, (id, today) => new LoanCommands.Approve(id, call.Command, call.User, today));
    }
}
