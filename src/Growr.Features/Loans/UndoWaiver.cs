using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes to undo a waiver; another admin must confirm it. The loan is then counted as if the waiver had never been
/// made, so it can be late, and a repaid loan can reopen.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Waiver">Number of one of the loan's `waivers`.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record UndoWaiver(LoanKey Key, int Waiver, string Reason) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.ProposeAsync(Key, new(CorrectionKind.UndoWaiver) { Waiver = Waiver }, Reason);
}
