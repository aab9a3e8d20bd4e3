using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails;

/// <summary>
/// Asks the provider to give unmatched money back to its payer. If it looks like an entry by hand, that waits in
/// `proposals`.
/// </summary>
/// <param name="Key">Key of the arrival.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record ReturnArrival([property: Id] string Key) : Command<ArrivedMoney>
{
    protected override async Task<ArrivedMoney> RunAsync(Call call)
    {
        var key = (await call.ArrivalAsync(Key)).Key;
        await call.Get<Proposals>().SubmitAsync(call, ReturnProposal.Kind, key, new ArrivalReturn(key));
        return await call.ArrivalAsync(key);
    }

    protected override Task<ArrivedMoney> RepeatAsync(Call call) => call.ArrivalAsync(Key);
}
