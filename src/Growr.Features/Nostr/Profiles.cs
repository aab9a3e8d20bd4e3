using System.Text.Json.Nodes;
using Growr.Actors.Projects;
using Growr.Features.Core.Store;
using Growr.Features.Nostr.Gifts;
using Growr.Features.Projects;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>Keeps the profile of a project equal to what the public sees of it.</summary>
// Renaming a project keeps its Lightning address.
internal sealed class Profiles(
    GrowrNode node, AccountsStore store, NostrSettings settings, ProjectIdentities identities, People people,
    GiftInvoices gifts, Courier courier)
{
    private readonly KeyedLock _turns = new();

    public Task<ProfileRow?> FindAsync(TenantId tenant, ProjectKey key) =>
        store.DoAsync(db => db.NostrProfiles.FindAsync(tenant.Value, key.Value).AsTask());

    /// <summary>Runs work that signs for a project, one at a time, on the project as the public sees it now.</summary>
    public Task<T> InTurnAsync<T>(TenantId tenant, ProjectKey key, Func<ProjectShown, Task<T>> work) =>
        _turns.RunAsync([key.Value], async () => await work(ProjectShown.ToOthers(
            node, tenant, await node.Projects.Find(tenant, key) ?? throw NostrAccess.NoSuchProject)));

    /// <summary>Signs a profile if it has changed, or holds it back if it may name a member. Call it in turn.</summary>
    /// <returns>Null for a project that was never public and active.</returns>
    public async Task<ProfileRow?> FollowAsync(ProjectShown project)
    {
        var row = await FindAsync(project.OrganizationId, project.Key);
        var isShown = identities.IsOnNostr(project);
        if (row is null && !(isShown && project.Status == ProjectStatus.Activated)) return null;
        var isHeld = isShown && (row?.CheckedHash == CheckedHashOf(project)
            ? row.IsHeld
            : await RefusalOfAsync(project, namesNobody: false) is not null);
        return await StoreAsync(project, isHeld, isForced: false);
    }

    /// <summary>Signs the profile in any case, and sends the latest posts again. Call it in turn.</summary>
    /// <exception cref="RefusedError">VALIDATION: it names a member.</exception>
    public async Task<ProfileRow> PublishAsync(ProjectShown project, bool namesNobody) =>
        await RefusalOfAsync(project, namesNobody) is { } refusal
            ? throw new RefusedError(refusal)
            : await StoreAsync(project, isHeld: false, isForced: true);

    private Task<Refusal?> RefusalOfAsync(ProjectShown project, bool namesNobody) =>
        new PublicText(TextOf(project), LinksOf(project))
            .RefusalAsync(people.AllAsync(project.OrganizationId), namesNobody);

    private async Task<ProfileRow> StoreAsync(ProjectShown project, bool isHeld, bool isForced)
    {
        var (tenant, key, isShown) = (project.OrganizationId, project.Key, identities.IsOnNostr(project));
        var takesGifts = gifts.SourceOf(project) is not null && await gifts.HasFitWalletAsync(tenant);
        var stored = await store.DoAsync(async db =>
        {
            var row = await db.NostrProfiles.FindAsync(tenant.Value, key.Value)
                ?? db.NostrProfiles.Add(new() { TenantId = tenant.Value, ProjectKey = key.Value }).Entity;
            (row.CheckedHash, row.IsHeld) = (isShown ? CheckedHashOf(project) : "", isHeld);
            if (isHeld || (!isShown && row.Name is null)) return row;
            row.Name ??= identities.NewName(project);
            var content = isShown ? ContentOf(project, takesGifts ? identities.AddressOf(row.Name) : null) : "{}";
            var hash = Hash($"{content} {string.Join(' ', settings.Relays)}");
            if (hash == row.SignedHash && !isForced) return row;
            (row.SignedHash, row.SignedAt) = (hash, Math.Max(node.Now.ToUnixTimeSeconds(), row.SignedAt + 1));
            await ReplaceAsync(db, project, row.SignedAt, content);
            if (isForced)
                foreach (var post in await db.PostsOf(tenant, key).Take(SentAgainMax).ToListAsync())
                    post.SendAgain(node.Now);
            return row;
        });
        courier.Wake(new(tenant, IsForGivers: false));
        return stored;
    }

    /// <summary>The new profile takes the place of one that waits. A private project's posts stop waiting.</summary>
    private async Task ReplaceAsync(AccountsDb db, ProjectShown project, long at, string content)
    {
        var (tenant, key) = (project.OrganizationId, project.Key);
        var open = await db.EventsOf(tenant, key).Where(row => row.DueAt != null && row.Relays == null).ToListAsync();
        foreach (var row in open.Where(row => row.Kind != EventKinds.Post || !project.Offer.IsPublic))
        {
            if (row is { Kind: EventKinds.Post, SentAt: not null }) row.DueAt = null;
            else db.Remove(row);
        }
        var signer = identities.KeyOf(tenant, key);
        string[][] relays = [.. settings.Relays.Select(relay => (string[])["r", relay.AbsoluteUri])];
        db.Add(EventRow.Of(tenant, key, signer.Sign(EventKinds.Profile, at, [], content), node.Now));
        db.Add(EventRow.Of(tenant, key, signer.Sign(EventKinds.RelayList, at, relays, ""), node.Now));
    }

    private string ContentOf(ProjectShown project, string? address)
    {
        (string Name, string? Value)[] fields =
        [
            ("name", project.Offer.Name),
            ("about", $"{project.Offer.Description}\n\n{(address is null ? "" : GiftInvoices.Terms)}".Trim()),
            ("picture", project.Offer.ProfileUrl), ("banner", project.Offer.BannerUrl),
            ("website", project.Status == ProjectStatus.Activated ? identities.PageOf(project.Key) : null),
            ("lud16", address),
        ];
        return new JsonObject(fields.Where(one => !string.IsNullOrEmpty(one.Value))
            .Select(one => KeyValuePair.Create(one.Name, (JsonNode?)one.Value))).ToJsonString();
    }

    private static string TextOf(ProjectShown project) => $"{project.Offer.Name}\n{project.Offer.Description}";

    private static string LinksOf(ProjectShown project) => $"{project.Offer.ProfileUrl} {project.Offer.BannerUrl}";

    private static string CheckedHashOf(ProjectShown project) => Hash($"{TextOf(project)}\0{LinksOf(project)}");

    private static string Hash(string text) => Convert.ToHexStringLower(ShortHashes.Sha256(text));

    private const int SentAgainMax = 100;
}
