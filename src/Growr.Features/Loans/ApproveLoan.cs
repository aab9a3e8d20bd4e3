using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Approves a loan in status DRAFT. Its money is reserved from then on.</summary>
/// <param name="Key">Key of the loan.</param>
[Needs(Act.MoveLoans)]
internal sealed record ApproveLoan(LoanKey Key) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.DecideAsync(Key, (id, today) => new LoanCommands.Approve(id, call.Command, call.User, today));
}
