using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Features.Network.Guests;

namespace Growr.Features.Network.Partners;

/// <summary>A partner links a record that we keep, or asks to be shown some of it.</summary>
internal sealed record Present(string Call) : PartnerMethod(Call);

/// <summary>A partner asks what a borrower owes us.</summary>
internal sealed record Debts(string Call) : PartnerMethod(Call);

/// <summary>Takes a <see cref="PartnerCall"/> that was signed for this connection to its organization.</summary>
internal abstract record PartnerMethod(string Call) : PeerCall<JsonElement>
{
    protected sealed override async Task<JsonElement> RunAsync(Call call)
    {
        if (!PartnerCall.TryRead(Call, out var signed) || signed.Action != UseCaseInfo.Of(GetType()).Name)
            throw Counted(RefusedError.Invalid("call", "This is not a signed call of a partner."));
        if (signed.Peer != call.Caller.Peer!.Line.PeerKey)
            throw Counted(new(Codes.Forbidden, "This call was signed for another connection.", "peer"));
        call.RequireNotMoved(signed.Organization);
        var partners = call.Get<PartnerList>();
        if (partners.HostedHere(signed.Organization) is not { } tenant
            || await partners.FindAsync(tenant, signed.Asker) is null
            || !await IsFromItsHostAsync(call, signed))
            throw Counted(PartnerDesk.NoPartner);
        return (await call.Get<GuestRelay>().AskAsync(new PartnerQuestion(tenant, Call))).ValueOrThrow();

        RefusedError Counted(RefusedError refused)
        {
            call.Get<NetworkMetrics>().Refused("call");
            return refused;
        }
    }

    // A partner that has moved to this node calls without a connection. Every move closes books, also under 1.x.
    private static async Task<bool> IsFromItsHostAsync(Call call, PartnerCall signed) =>
        (call.Get<PartnerList>().HostedHere(signed.Asker) is not { } here
            || call.Node.FindOrganization(here)!.MovedAt is null)
        && await call.Get<KnownOrganizations>().FindAnyAsync(signed.Asker) switch
        {
            { Node.Trust: NodeTrust.Blocked } => false,
            { } asker when asker.Hosts.KnownMovedAt is not null
                || asker.Manifest.Books.Any(book => book.ClosedAt is not null) =>
                signed.IsFrom(asker.Node.Did, asker.Node.Manifest.HasKey),
            _ => true,
        };
}
