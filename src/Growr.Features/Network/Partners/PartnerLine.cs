using System.Text.Json;
using Akka.Actor;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Swarm;
using Growr.Features.Network.Guests;

namespace Growr.Features.Network.Partners;

/// <summary>How long a partner has to answer. The demo, whose nodes share one process, waits longer.</summary>
internal sealed record PartnerSettings(TimeSpan AnswerWithin);

/// <summary>Calls a partner. One on this node gets the same signed call, without a connection.</summary>
internal sealed class PartnerLine(
    GrowrNode node, OwnNetwork network, PartnerList partners, KnownOrganizations organizations, Visits visits,
    GuestRelay relay, PartnerSettings settings)
{
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    public string DidOf(TenantId tenant) => node.Identities.KeyOf(tenant).Did();

    /// <returns>The unchecked answer, or the code of its refusal. Silence and nonsense are TIMEOUT.</returns>
    public async Task<(T? Answer, string? Code)> CallAsync<T>(
        TenantId asker, string partner, string method, PartnerArguments arguments) where T : class
    {
        using var deadline = new CancellationTokenSource(settings.AnswerWithin, node.Settings.Clock);
        try
        {
            var call = new PartnerCall(DidOf(asker), partner, method, arguments);
            var answer = SendAsync<T>(call, node.Identities.KeyOf(asker), deadline.Token);
            return (await answer.WaitAsync(deadline.Token), null);
        }
        catch (RefusedError refused)
        {
            return (null, refused.Refusal.Code);
        }
        catch (Exception fault) when (fault is PeerLostException or OperationCanceledException or AskTimeoutException)
        {
            return (null, Codes.Timeout);
        }
    }

    private async Task<T> SendAsync<T>(PartnerCall call, ISigner signer, CancellationToken stop) where T : class
    {
        if (partners.HostedHere(call.Organization) is { } here)
            return (await relay.AskAsync(new PartnerQuestion(here, call.Sign(signer)))).ValueOrThrow()
                .Deserialize<T>(PeerJson.Options)!;
        if (!network.IsOn
            || await organizations.FindAnyAsync(call.Organization) is not { Node.Trust: not NodeTrust.Blocked } known)
            throw new PeerLostException("The partner's node is unknown or blocked.");
        var request = new { Call = call.From(node.Peers!.OwnKey, network.Signer).Sign(signer) };
        return await visits.RunAsync(known.Node.Did, visit => visit.CallAsync<T>(call.Action, request), stop);
    }
}
