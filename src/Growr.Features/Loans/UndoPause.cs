using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes to undo one of a loan's `pauses`; another admin must confirm it. Its days then count as late again. To
/// shorten a pause, first enter the right one.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="FromOn">First day of the pause.</param>
/// <param name="UntilOn">First day after it.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record UndoPause(LoanKey Key, DateOnly FromOn, DateOnly UntilOn, string Reason) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.ProposeAsync(Key, new(CorrectionKind.UndoPause) { FromOn = FromOn, UntilOn = UntilOn }, Reason);
}
