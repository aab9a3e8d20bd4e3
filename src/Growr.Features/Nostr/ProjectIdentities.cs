using AnyAscii;
using Growr.Actors.Projects;
using Growr.Features.Projects;
using Growr.Features.Relays;

namespace Growr.Features.Nostr;

/// <summary>
/// The keys and addresses by which projects are known. Keys are derived from the organization's, so no restore, move
/// or new data key changes them.
/// </summary>
internal sealed class ProjectIdentities(GrowrNode node, AccountKeys keys, NostrSettings settings)
{
    public const string LookUpPath = "/.well-known/lnurlp";
    public const string CallbackPath = "/lnurlp";

    public NostrKey KeyOf(TenantId tenant, ProjectKey project) => Derive(OfProject, tenant, project);

    /// <summary>Signs the receipts of zaps. They quote strangers, which the project's own key never does.</summary>
    public NostrKey ZapKeyOf(TenantId tenant, ProjectKey project) => Derive(OfZaps, tenant, project);

    public bool IsOnNostr(ProjectShown project) =>
        settings.IsOn && project is { IsSandbox: false, Offer.IsPublic: true, Status: not ProjectStatus.Draft };

    public string? NpubOf(ProjectShown project) =>
        IsOnNostr(project) ? Nip19.Npub(KeyOf(project.OrganizationId, project.Key).Public) : null;

    /// <summary>It ends with a part of the key, so that no project gets the name of another, or of a deleted one.
    /// </summary>
    public string NewName(ProjectShown project)
    {
        var letters = project.Offer.Name.Transliterate().ToLowerInvariant().Take(NameCharsMax)
            .Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : ' ');
        return string.Join('-', string.Concat(letters).Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Append(KeyOf(project.OrganizationId, project.Key).Public[..8]));
    }

    public string AddressOf(string name) => $"{name}@{new Uri(Root).Authority}";

    public string LookUpOf(string name) => $"{Root}{LookUpPath}/{name}";

    /// <summary>It names the organization, by which a cluster finds its home.</summary>
    public string CallbackOf(TenantId tenant, string name) => $"{Root}{CallbackPath}/{tenant}/{name}";

    public string PageOf(ProjectKey project) => $"{Root}/give/{project}";

    public static void Carry(Carrying carrying)
    {
        foreach (var project in carrying.Data.Entities(EntityKinds.Projects))
            foreach (var purpose in (string[])[OfProject, OfZaps])
                carrying.Keys.CarriedSecret(purpose, $"{project.Tenant}/{project.Key}");
    }

    private string Root => node.Settings.PublicUrl.TrimEnd('/');

    // One hash in 2^127 is not a key.
    private NostrKey Derive(string purpose, TenantId tenant, ProjectKey project) =>
        NostrKey.From(keys.Of(tenant).CarriedSecret(purpose, $"{tenant}/{project}"))!;

    private const string OfProject = "nostr project", OfZaps = "nostr zaps";
    private const int NameCharsMax = 24;
}
