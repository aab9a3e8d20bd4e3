using Growr.Actors.Identity.Record;
using Growr.Features.Accounts;
using Growr.Features.Notifications;

namespace Growr.Features.Network.Partners;

/// <summary>The code that links a record to a partner, as long as its consent is in force.</summary>
internal sealed record SharingCodeText(string PartnerDid, string ConsentId) : TextCause
{
    public override async Task<string?> WriteAsync(GrowrNode node, User to)
    {
        var id = WalletGateway.IdOf(to.Tenant, to.Id);
        var shared = node.Get<SharedRecords>();
        return await node.Get<PartnerList>().FindAsync(to.Tenant, PartnerDid) is { } partner
            && await node.Wallets.Find(id) is { } record
            && shared.ConsentsFor(PartnerDid, record).FirstOrDefault(one => one.Id == ConsentId) is { } consent
                ? node.Get<Disclosures>().TextOf(to, "sms.shared", partner, shared.CodeOf(id, consent))
                : null;
    }
}
