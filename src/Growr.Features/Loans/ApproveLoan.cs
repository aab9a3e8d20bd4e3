using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Approves a loan in status DRAFT. Its money is reserved from then on.</summary>
/// <param name="Key">Key of the loan.</param>
[Needs(Act.MoveLoans), ForKeys(ApiRight.DecideLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ApproveLoan(LoanKey Key) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        if (await call.LoanAsync(Key) is not { Status: LoanStatus.Draft } loan)
            return await SendAsync(call);
        var payout = loan.Outlay();
        using var approval = await call.Get<FreeCapital>().BeginAsync(call.Tenant, loan.ProjectKey, payout);
        var senior = (await call.Node.Funding.Find(call.Tenant, loan.ProjectKey))?.Senior;
        var contract = new LoanContract(loan.Terms, loan.ContractAmount, loan.Duration) { DueDates = loan.DueDates };
        var refusal = SeniorChecks.StopOf(senior) ?? (approval.FreeIfShort is { } free
            ? new(Codes.InsufficientFunds, $"The project has too little free capital for {payout}: {free} is free.")
            : SeniorChecks.RoomFault(senior, contract, await call.TodayAsync(), durationMin: 1));
        if (refusal is not null && !await call.Node.Entities.HasDone(call.IdOf(Key), call.Command))
            throw new RefusedError(refusal);
        return await SendAsync(call);
    }

    private Task<LoanView> SendAsync(Call call) =>
        call.DecideAsync(Key, (id, today) => new LoanCommands.Approve(id, call.Command, call.User, today));
}
