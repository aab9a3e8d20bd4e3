using Growr.Actors.Common;

namespace Growr.Node.Custody;

/// <summary>
/// The keys that are an organization's own, although its first host has derived them from its secret. Their seeds
/// travel in a copy. The next host keeps them in its <see cref="KeyRing"/>, and uses them instead of derived ones.
/// </summary>
internal static class OrganizationSeeds
{
    private static readonly string[] AccountKeys = ["seal", "lookup", "secret", "ids"];

    /// <summary>The key of its did:key, which also signs its copies.</summary>
    public static string IdentityOf(TenantId tenant) => $"did/{tenant}";

    /// <summary>Only issuer keys that were used travel, so that a former host does not know the next one.</summary>
    public static IEnumerable<string> NamesOf(TenantId tenant, int issuerKeys) =>
    [
        IdentityOf(tenant), $"blinding/{tenant}",
        .. AccountKeys.Select(purpose => $"accounts/{tenant}/{purpose}"),
        .. Enumerable.Range(0, issuerKeys).Select(number => $"issuer/{tenant}/{number}"),
    ];
}
