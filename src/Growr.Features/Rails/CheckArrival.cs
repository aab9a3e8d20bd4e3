using Growr.Actors.Tenancy;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>
/// Asks the provider whether a payment stands. The answer takes a moment: a payment that the provider has taken back
/// is then reversed, and one that it confirms at last is booked.
/// </summary>
/// <param name="Key">Key of the arrival.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record CheckArrival([property: Id] string Key) : Command<ArrivedMoney>
{
    protected override async Task<ArrivedMoney> RunAsync(Call call)
    {
        var money = await call.ArrivalAsync(Key);
        await call.RailAsync(money.Provider, provider => provider.Takes(OrderKind.Check));
        await call.Get<MobileMoney>().HurryAsync(call.ArrivalId(Key));
        return money;
    }

    protected override Task<ArrivedMoney> RepeatAsync(Call call) => call.ArrivalAsync(Key);
}
