using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Approves a loan in status DRAFT. Its money is reserved from then on.</summary>
/// <param name="Key">Key of the loan.</param>
[Needs(Act.MoveLoans)]
internal sealed record ApproveLoan(LoanKey Key) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call) =>
        await call.LoanAsync(Key) is { Status: LoanStatus.Draft, PayoutAmount: var payout } loan
            ? await call.Get<FreeCapital>()
                .ApproveAsync(call.Tenant, loan.ProjectKey, payout, free => DecideAsync(call, payout, free))
            : await SendAsync(call);

    private async Task<LoanView> DecideAsync(Call call, Money payout, Money? tooLittle)
    {
        if (tooLittle is { } free && !await call.Node.Entities.HasDone(call.IdOf(Key), call.Command))
            throw new RefusedError(
                Codes.InsufficientFunds, $"The project has too little free capital for {payout}: {free} is free.");
        return await SendAsync(call);
    }

    private Task<LoanView> SendAsync(Call call) =>
        call.DecideAsync(Key, (id, today) => new LoanCommands.Approve(id, call.Command, call.User, today));
}
