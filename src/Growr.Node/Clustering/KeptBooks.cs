using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Clustering;

/// <summary>
/// Has a member keep the large books of the organizations that it serves or would take over next, and no others. See
/// <see cref="SlotKeepers"/> and <see cref="TenantCores"/>.
/// </summary>
internal sealed class KeptBooks(GrowrNode node, MemberHomes homes, MemberDisk disk)
{
    private readonly Cluster _cluster = Cluster.Get(node.Actors);
    private readonly HashSet<CoreKey> _onDisk = [.. node.Folder.Cores.Keys];

    /// <summary>Peers could hold what such a member has shown them, so it must be able to compare that.</summary>
    public bool KeepsAll => node.Settings.Has(MemberRoles.Swarm) || node.Settings.SharesFullBooks;

    // A member that restarts does not make the others fetch and remove the same books again and again.
    private TimeSpan Grace => 2 * node.Settings.SleepAfter;

    /// <summary>Opens what this member keeps of an organization that is new to this process.</summary>
    /// <exception cref="IOException">The database is away, or the disk refuses.</exception>
    public Task OpenAsync(TenantId tenant, TenantCores cores) =>
        // Until this member takes requests, it does not know which of the others do.
        Keeps(EntityExtractor.ShardOf(tenant), isReady: _ => true)
            ? cores.KeepAllAsync(Grace)
            : cores.OpenSmallAsync(name => _onDisk.Contains(node.Keys.Writer(name).CoreKey));

    /// <summary>Fetches and removes books as members come and go, for one organization at a time.</summary>
    public async Task FollowMembersAsync()
    {
        foreach (var (_, own) in BySlot().Where(slot => Keeps(slot.Key, homes.IsReady)))
            foreach (var (tenant, books) in own)
                await TryAsync(tenant, () => books.Cores.KeepAllAsync(Grace));
        if (!disk.HoldsCopies) return;
        foreach (var (slot, own) in BySlot())
            foreach (var (tenant, books) in own.Where(one => one.Value is { Cores.HasAll: true, IsWritten: false }))
                if (!Keeps(slot, homes.IsReady) && homes.Fence.WhyNotStored(tenant) is null)
                    await TryAsync(tenant, books.Cores.LeaveOutAsync);
    }

    private Dictionary<int, List<KeyValuePair<TenantId, TenantBooks>>> BySlot() => node.Books
        .GroupBy(books => EntityExtractor.ShardOf(books.Key)).ToDictionary(slot => slot.Key, slot => slot.ToList());

    private bool Keeps(int slot, Func<Address, bool> isReady)
    {
        if (KeepsAll || homes.HasSlot(slot)) return true;
        if (!node.Settings.Has(MemberRoles.Tenants)) return false;
        var others = from member in _cluster.State.Members
                     where member.Status == MemberStatus.Up && member.HasRole(MemberRoles.Tenants)
                     where isReady(member.Address)
                     select member.Address;
        return SlotKeepers.IsAmongFirstTwo(slot, _cluster.SelfAddress, others);
    }

    private async Task TryAsync(TenantId tenant, Func<Task> work)
    {
        try { await work(); }
        catch (Exception fault) when (fault is IOException or AskTimeoutException)
        {
            node.Settings.Log.LogWarning(fault, "The books of {Tenant} could not be fetched or removed", tenant);
        }
    }
}
