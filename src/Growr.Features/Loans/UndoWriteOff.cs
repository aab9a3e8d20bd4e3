using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes to undo a write-off; another admin must confirm it. The loan then goes on as if it had not been written
/// off, with the interest and penalties of the time between.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record UndoWriteOff(LoanKey Key, string Reason) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.ProposeAsync(Key, new(CorrectionKind.UndoWriteOff), Reason);
}
