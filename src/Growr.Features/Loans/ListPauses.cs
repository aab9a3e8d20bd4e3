using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>The pauses of a loan that were not undone, at most 100.</summary>
/// <param name="Key">Key of the loan.</param>
[Named("pauses"), Needs(Act.ReadLoans)]
internal sealed record ListPauses(LoanKey Key) : Query<IReadOnlyList<DelinquencyPause>>
{
    protected override async Task<IReadOnlyList<DelinquencyPause>> RunAsync(Call call)
    {
        await call.LoanAsync(Key);
        return LoanReplay.At(call.Node.Journal, [call.IdOf(Key)], long.MaxValue).Single().Account?.Pauses ?? [];
    }
}
