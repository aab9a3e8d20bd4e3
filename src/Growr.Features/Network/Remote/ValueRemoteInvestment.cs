using Growr.Actors.Tenancy;
using Growr.Features.Ledgers;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Gives an investment on another node a value of your own, which the lender never learns. Your yearly statement takes
/// it while it is below the lender's figure.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="Amount">What the investment is worth to you.</param>
/// <param name="On">The day at whose end it has this value.</param>
/// <param name="Reason">Why, up to 500 characters.</param>
/// <param name="Replaces">ID of your line that this one corrects.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record ValueRemoteInvestment(
    string Id, Money Amount, DateOnly On, string Reason, string? Replaces = null) : Command<RemoteIntentView>
{
    protected override Task<RemoteIntentView> RunAsync(Call call) =>
        call.WriteLineAsync(Id, _ => call.Valued(Amount, On, Reason, Replaces));
}
