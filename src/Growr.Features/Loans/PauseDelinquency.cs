using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// The borrower is not late on the days from `fromOn` to the day before `untilOn`; risk and provisions still count
/// them. It is a proposal for `confirmLoanChange`.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="FromOn">The first day.</param>
/// <param name="UntilOn">The first day that counts again.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record PauseDelinquency(LoanKey Key, DateOnly FromOn, DateOnly UntilOn, string Reason)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var reason = await call.ReasonAsync(Key, Reason);
        var pause = new LoanCorrection(CorrectionKind.Pause) { FromOn = FromOn, UntilOn = UntilOn };
        return await call.DecideAsync(Key, (id, today) =>
            new LoanCommands.ProposeCorrection(id, call.Command, call.User, today, pause, reason));
    }
}
