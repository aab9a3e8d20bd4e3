using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Partners;

/// <summary>
/// Stops answering and asking a partner, and ends the trust that `setPartner` gave its credentials. Always true.
/// </summary>
/// <param name="OrganizationDid">DID of the partner.</param>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record RemovePartner(string OrganizationDid) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var partners = call.Get<PartnerList>();
        var row = await partners.RequireAsync(call.OwnTenant, OrganizationDid, withRemoved: true);
        (row.Categories, row.IsRemoved) = ("", true);
        await partners.SaveAsync(call, row);
        return true;
    }
}
