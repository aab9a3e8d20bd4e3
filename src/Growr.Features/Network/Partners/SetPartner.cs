using System.Collections.Immutable;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Network.Gossip;

namespace Growr.Features.Network.Partners;

/// <summary>
/// Makes another lender a partner: your organization answers its questions about borrowers who have agreed, and asks it
/// for their debts. The other lender must do the same. An organization can have 20 partners.
/// </summary>
/// <param name="OrganizationDid">DID of a lender of this node, or of one in `networkOrganizations`.</param>
/// <param name="Categories">Kinds of its credentials that you trust, such as credit-history; by default none.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record SetPartner(string OrganizationDid, ImmutableArray<string>? Categories = null) : Command<Partner>
{
    protected override async Task<Partner> RunAsync(Call call)
    {
        call.NeedsLender();
        await call.RequireNoResetAsync();
        if (call.Organization.IsSandbox)
            throw new RefusedError(Codes.IllegalState, "A sandbox cannot have partners.");
        if (Categories?.FirstOrDefault(one => CredentialCategory.Named(one) is null) is { } unknown)
            throw RefusedError.Invalid("categories", CredentialCategory.Unknown(unknown));
        var (partners, (name, web)) = (call.Get<PartnerList>(), await LenderAsync(call));
        await partners.SaveAsync(call, new()
        {
            TenantId = call.Tenant.Value,
            Did = OrganizationDid,
            Name = name,
            Web = web,
            Categories = string.Join(' ', Categories?.Distinct() ?? []),
        });
        var saved = await partners.RequireAsync(call.Tenant, OrganizationDid, withRemoved: true);
        return await Partner.OfAsync(call, saved);
    }

    /// <summary>Anybody can claim a did:web, so it counts only under the checked domain of the lender's node.</summary>
    internal static string? ProvenWeb(OrganizationManifest lender, string? domain) =>
        domain is not null && DomainChecks.DomainOf(lender.Web) == $"{domain}/orgs/{lender.Id}" ? lender.Web : null;

    private async Task<(string Name, string? Web)> LenderAsync(Call call)
    {
        if (call.Get<PartnerList>().HostedHere(OrganizationDid) is { } here)
            return here != call.Tenant
                ? (call.Node.FindOrganization(here)!.Name, null)
                : throw RefusedError.Invalid("organizationDid", "This is your own organization. Name another lender.");
        return await call.Get<KnownOrganizations>().FindAsync(OrganizationDid) is { } known
            ? (known.Manifest.Name, ProvenWeb(known.Manifest, known.Node.Domain))
            : throw new RefusedError(Codes.NotFound,
                "This node does not watch that lender. Its operator can trust the lender's node.", "organizationDid");
    }
}
