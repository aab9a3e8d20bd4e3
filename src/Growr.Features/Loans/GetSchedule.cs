using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>The instalments of a loan. Until it is paid out, this is the plan.</summary>
/// <param name="Key">Key of the loan.</param>
[Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans)]
internal sealed record GetSchedule(LoanKey Key) : Query<IReadOnlyList<ScheduleLine>>
{
    protected override async Task<IReadOnlyList<ScheduleLine>> RunAsync(Call call) =>
        (await call.LoanAsync(Key)).Schedule;
}
