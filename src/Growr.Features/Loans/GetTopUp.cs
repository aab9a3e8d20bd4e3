using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>What a top-up keeps back for the earlier loan, and what is left; null if nothing is kept back.</summary>
/// <param name="Key">Key of the new loan.</param>
[Named("topUp"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans)]
internal sealed record GetTopUp(LoanKey Key) : Query<TopUp?>
{
    protected override async Task<TopUp?> RunAsync(Call call) =>
        await call.Get<TopUpQuotes>().OfAsync(await call.LoanAsync(Key), call.Caller.KnowsPeople);
}
