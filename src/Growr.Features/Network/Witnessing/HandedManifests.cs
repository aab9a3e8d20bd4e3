using System.Runtime.CompilerServices;
using Growr.Actors.Swarm;
using Growr.Features.Network.Gossip;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Collects the manifests of a lender's organizations from its calls of <see cref="Keep"/>. Only the dialler asks, so a
/// mirror has no other way to get them from a lender that cannot be dialled.
/// </summary>
internal sealed class HandedManifests(OrganizationReading reading, NetworkMetrics metrics)
{
    private readonly ConditionalWeakTable<IPeerLine, HashSet<string>> _handed = [];

    /// <returns>True if the organizations of the lender's present manifest are known.</returns>
    public async Task<bool> AreReadAsync(KnownNode lender, IPeerLine line, IReadOnlyList<string>? more)
    {
        if (OrganizationReading.IsRead(lender)) return true;
        if (more is null) return false;
        string[] all;
        var texts = _handed.GetOrCreateValue(line);
        lock (texts)
        {
            texts.UnionWith(more);
            if (texts.Sum(text => text.Length) > CharsMax)
            {
                metrics.Refused("organization");
                line.Dispose();
            }
            if (texts.Count < lender.Manifest.Organizations.Count) return false;
            all = [.. texts];
            texts.Clear();
        }
        return await reading.TakeAsync(lender, all);
    }

    // A thousand manifests of twice the usual size.
    private const int CharsMax = 4_000_000;
}
