using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Days from `fromOn` to the day before `untilOn` do not count as late. A pause that begins before the last change of
/// the loan, such as its last late day, is only proposed: another admin must confirm it.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="FromOn">The first day.</param>
/// <param name="UntilOn">The first day that counts again.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans)]
internal sealed record PauseDelinquency(LoanKey Key, DateOnly FromOn, DateOnly UntilOn, string Reason)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var reason = await call.ReasonAsync(Key, Reason);
        return await call.DecideAsync(Key, (id, _) =>
            new LoanCommands.PauseDelinquency(id, call.Command, call.User, FromOn, UntilOn, reason));
    }
}
