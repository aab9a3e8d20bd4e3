using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes to undo the newest plan of a rescheduled loan; another admin must confirm it. The loan is then counted by
/// the schedule before it, so it can be late. ILLEGAL_STATE after 30 days, and for a plan that the borrower has signed.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record UndoPlan(LoanKey Key, string Reason) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.ProposeAsync(Key, new(CorrectionKind.UndoPlan), Reason);
}
