using Growr.Actors.Tenancy;
using Growr.Features.Ledgers;

namespace Growr.Features.Network.Remote;

/// <summary>Disputes an entry of a lender on another node, until it is reverted or you confirm it.</summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="FundingKey">The lender's entry.</param>
/// <param name="Reason">What is wrong, up to 500 characters. The lender reads it.</param>
/// <param name="Replaces">ID of your line that this one corrects.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record DisputeRemoteEntry(
    string Id, FundingKey FundingKey, string Reason, string? Replaces = null) : Command<RemoteIntentView>
{
    protected override Task<RemoteIntentView> RunAsync(Call call) =>
        call.WriteLineAsync(Id, facts => call.Disputed(facts.Currency, facts.Today, FundingKey, Reason, Replaces));
}
