using System.Globalization;
using Growr.Actors.Common;

namespace Growr.Node.Custody;

/// <summary>
/// The keys that are an organization's own, although its first host has derived them from its secret. Their seeds
/// travel in a copy. The next host keeps them in its <see cref="KeyRing"/>, and uses them instead of derived ones.
/// </summary>
internal static class OrganizationSeeds
{
    /// <summary>A text is tried with each renewal, so a stranger's copy must not bring any number of them.</summary>
    public const int RenewalsMax = 100;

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

    /// <summary>
    /// The number of its first issuer key that no former host has; 0 if it was founded here. It follows the highest
    /// seed that came along, because the former host has written the copy and may have added some.
    /// </summary>
    public static int FirstIssuerKeyOf(this KeyRing ring, TenantId tenant) => ring.SeedsOf(tenant)
        .Where(name => name.StartsWith("issuer/", StringComparison.Ordinal))
        .Select(name => int.Parse(name.Split('/')[^1], CultureInfo.InvariantCulture) + 1).DefaultIfEmpty().Max();

    /// <summary>
    /// The random seeds that have replaced its keys for texts, PINs and codes, oldest first. None is destroyed, because
    /// events are never encrypted again.
    /// </summary>
    public static List<string> RenewalsOf(this KeyRing ring, TenantId tenant)
    {
        var seeds = ring.SeedsOf(tenant).ToHashSet();
        return [.. Enumerable.Range(1, RenewalsMax).Select(number => Renewal(tenant, number))
            .TakeWhile(seeds.Contains)];
    }

    public static string Renewal(TenantId tenant, int number) => $"accounts/{tenant}/{UseOfRenewal(number)}";

    public static string UseOfRenewal(int number) => $"renewal/{number}";
}
