using System.Collections.Immutable;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Partners;

/// <summary>The partners of your organization, by name.</summary>
/// <param name="WithRemoved">True to list former partners too.</param>
[Named("partners"), Needs(Act.ReadOrganization)]
internal sealed record ListPartners(bool WithRemoved = false) : Query<IReadOnlyList<Partner>>
{
    protected override async Task<IReadOnlyList<Partner>> RunAsync(Call call) => await Task.WhenAll(
        from row in await call.Get<PartnerList>().OfAsync(call.Tenant, WithRemoved)
        orderby row.Name, row.Did
        select Partner.OfAsync(call, row));
}

/// <summary>A lender with which your organization exchanges records and debts.</summary>
/// <param name="OrganizationDid">DID of the lender.</param>
/// <param name="Name">The name that it had when it was set.</param>
/// <param name="Url">Address of its pages; null on this node, and without a checked domain.</param>
/// <param name="IsOnThisNode">True if this node hosts it too.</param>
/// <param name="Categories">Kinds of its credentials that your organization trusts.</param>
/// <param name="IsIssuerUnproven">True if it issues under a domain that was not checked when it was set. Its
/// credentials count once you set it again after that check.</param>
/// <param name="RecordQuestions">How often it has asked for a record, refusals included. For admins.</param>
/// <param name="DebtQuestions">How often it has asked for debts, unknown keys included. For admins.</param>
/// <param name="IsRemoved">True for a former partner.</param>
internal sealed record Partner(
    string OrganizationDid, string Name, string? Url, bool IsOnThisNode, ImmutableArray<string> Categories,
    bool IsIssuerUnproven, long? RecordQuestions, long? DebtQuestions, bool IsRemoved)
{
    public static async Task<Partner> OfAsync(Call call, PartnerRow row)
    {
        var (isHere, isAdmin) = (call.Get<PartnerList>().HostedHere(row.Did) != null, call.May(Act.ManageOrganization));
        var known = isHere ? null : await call.Get<KnownOrganizations>().FindAsync(row.Did);
        var url = known?.Node is { Domain: { } domain, Manifest.Web: { } web } && DidWeb.TryPlace(web, out var place)
            ? $"{place.Scheme}://{domain}/"
            : null;
        // The names of a lender that has moved are learned without being set.
        var isLearned = known is { Manifest.MovedAt: not null }
            && SetPartner.ProvenWeb(known.Manifest, known.Node.Domain) is not null;
        return new(
            row.Did, row.Name, url, isHere, [.. row.Categories.Split(' ', StringSplitOptions.RemoveEmptyEntries)],
            row.Categories != "" && known?.Manifest.Web is { } claimed && claimed != row.Web && !isLearned,
            isAdmin ? row.RecordQuestions : null, isAdmin ? row.DebtQuestions : null, row.IsRemoved);
    }
}
