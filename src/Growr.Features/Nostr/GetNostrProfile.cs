using System.Text;
using Growr.Actors.Tenancy;
using Growr.Features.Nostr.Gifts;
using Growr.Features.Projects;
using Growr.Features.Relays;

namespace Growr.Features.Nostr;

/// <summary>Where to follow a project, and how to give to it. Null if it is not on Nostr.</summary>
/// <param name="ProjectKey">Key of the project.</param>
[Named("nostrProfile"), Needs(Act.ReadProjects, WithoutSession = true), ForKeys(ApiRight.ReadProjects), Costly]
internal sealed record GetNostrProfile(ProjectKey ProjectKey) : Query<NostrProfile?>
{
    protected override async Task<NostrProfile?> RunAsync(Call call) =>
        await NostrProfile.FindAsync(call, await call.SeenProjectAsync(ProjectKey));
}

/// <summary>A project on Nostr.</summary>
/// <param name="Npub">Its public key.</param>
/// <param name="LightningAddress">Where it takes gifts; null while it takes none.</param>
/// <param name="Lnurl">The same in the form for QR codes.</param>
/// <param name="GiftCount">Number of gifts by Lightning that count.</param>
/// <param name="GiftSum">Their sum, in the project's currency.</param>
internal sealed record NostrProfile(string Npub, string? LightningAddress, string? Lnurl, int GiftCount, Money GiftSum)
{
    /// <summary>Whether only its admins get the replies to its posts.</summary>
    public bool HidesReplies { get; init; }

    public static async Task<NostrProfile?> FindAsync(Call call, ProjectShown project)
    {
        var identities = call.Get<ProjectIdentities>();
        if (identities.NpubOf(project) is not { } npub) return null;
        var row = await call.Get<Profiles>().FindAsync(project.OrganizationId, project.Key);
        var name = await call.Get<GiftInvoices>().TakesGiftsAsync(project.OrganizationId, project.Key)
            ? row?.Name
            : null;
        var gifts = await CountedGifts.OfAsync(call.Node, project);
        return new(npub, name is null ? null : identities.AddressOf(name),
            name is null ? null : Nip19.Write("lnurl", Encoding.UTF8.GetBytes(identities.LookUpOf(name))),
            gifts.Count, gifts.Aggregate(Money.Zero(project.Offer.Amount.Currency), (sum, gift) => sum + gift.Amount))
        {
            HidesReplies = row?.HidesReplies == true,
        };
    }
}
