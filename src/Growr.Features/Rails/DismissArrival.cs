using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>
/// Takes money off the list and leaves it as it is, such as a payment that is not for a loan or was entered by hand.
/// It can still be assigned later.
/// </summary>
/// <param name="Key">Key of the arrival.</param>
/// <param name="Reason">The reason in words, up to 500 characters. Name no person: it is kept for good.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record DismissArrival([property: Id] string Key, string Reason) : Command<ArrivedMoney>
{
    protected override Task<ArrivedMoney> RunAsync(Call call) =>
        call.ChangeAsync(
            new ArrivalCommands.Dismiss(call.ArrivalId(Key), call.Command, call.User, Input.Words(Reason)));
}
