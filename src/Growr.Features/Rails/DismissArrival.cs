using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails;

/// <summary>
/// Takes money off the list and leaves it as it is, such as a payment that is not for a loan or was entered by hand.
/// It can still be assigned later. A second admin must send this too, or use `confirmProposal`.
/// </summary>
/// <param name="Key">Key of the arrival.</param>
/// <param name="Reason">The reason in words, up to 500 characters. Name no person: it is kept for good.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record DismissArrival([property: Id] string Key, string Reason) : ApprovingCommand<ArrivedMoney>
{
    protected override async Task<ArrivedMoney> RunAsync(Call call)
    {
        var reason = Input.Words(Reason);
        var money = await call.ArrivalAsync(Key);
        var change = new ArrivalDismissal(money.Key, money.Status, money.Doubt, reason);
        await call.Get<Proposals>().SubmitAsync(call, ArrivalDismissalProposal.Kind, money.Key, change);
        return await call.ArrivalAsync(Key);
    }
}
