using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Funding;

/// <summary>
/// What the losses of a community project have left of a loan's risk deposit. It goes back when the project is closed.
/// Null if there is no loan that you may see.
/// </summary>
[Named("depositLeft"), Needs(Act.ReadLoans), Costly]
internal sealed record GetDepositLeft(LoanKey LoanKey) : Query<Money?>
{
    protected override async Task<Money?> RunAsync(Call call) => await call.FindLoanAsync(LoanKey) is { } loan
        ? (await call.Get<FundedLoans>().WithDepositLeftAsync(loan)).RiskDeposit
        : null;
}
