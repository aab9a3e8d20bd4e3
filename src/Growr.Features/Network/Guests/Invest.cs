using System.Text.Json;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Features.Network.Guests;

/// <summary>An investor on another node takes a step with one of our organizations, or asks how things stand.</summary>
/// <param name="Call">A <see cref="InvestCall"/>, signed for this connection.</param>
internal sealed record Invest(string Call) : PeerCall<JsonElement>
{
    protected override async Task<JsonElement> RunAsync(Call call)
    {
        var peer = call.Caller.Peer!;
        if (!InvestCall.TryRead(Call, out var signed))
            throw Counted(RefusedError.Invalid("call", "This is not a signed call of an investor."));
        if (signed.Peer != peer.Line.PeerKey)
            throw Counted(new(Codes.Forbidden, "This call was signed for another connection.", "peer"));
        call.RequireNotMoved(signed.Organization);
        // A sandbox is never listed.
        var lender = await call.Get<OwnOrganizations>().FindAsync(signed.Organization)
            ?? throw Counted(new(Codes.NotFound, "No such organization.", "aud"));
        var answer = await call.Get<GuestRelay>().AskAsync(new GuestCall(lender.Tenant, Call, peer.Host, peer.Node));
        if (answer.Grant is { } grant)
            await call.Get<BookGrants>().AllowAsync(peer.Line, lender.Tenant, grant);
        return answer.ValueOrThrow();

        RefusedError Counted(RefusedError refused)
        {
            call.Get<NetworkMetrics>().Refused("call");
            return refused;
        }
    }
}
