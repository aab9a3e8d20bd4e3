using System.Text.Json.Serialization;
using Growr.Features.Network.Gossip;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Witnessing;

/// <summary>A lender asks this mirror to copy the books of an organization over this connection, and to sign.</summary>
/// <param name="Organization">Its DID.</param>
/// <param name="FullBooks">The keys of its encrypted books.</param>
/// <param name="Manifests">The next manifests of the node's organizations, after an answer that wants them.</param>
/// <param name="StatusLists">Its status lists, which a mirror cannot fetch from a node without an address.</param>
/// <param name="FurtherList">One more of them. It fills a call, so nothing is copied or signed for it.</param>
internal sealed record Keep(
    string Organization,
    IReadOnlyList<CoreKey>? FullBooks = null,
    IReadOnlyList<string>? Manifests = null,
    IReadOnlyList<string>? StatusLists = null,
    string? FurtherList = null) : PeerCall<Kept>
{
    protected override async Task<Kept> RunAsync(Call call)
    {
        var (lender, line) = (await LenderAsync(call), call.Caller.Peer!.Line);
        if (!await call.Get<HandedManifests>().AreReadAsync(lender, line, Manifests))
            return new() { WantsManifests = true };
        if (await call.Get<KnownOrganizations>().FindAsync(Organization) is not { IsListed: true } organization
            || organization.Node.Did != lender.Did)
            throw RefusedError.NotFound("No such organization.");
        await call.Get<WitnessedLists>()
            .TakeAsync(organization, FurtherList is null ? StatusLists ?? [] : [FurtherList]);
        if (FurtherList is not null)
            return new();

        using var patience = CancellationTokenSource.CreateLinkedTokenSource(call.Stop);
        patience.CancelAfter(call.Get<Mirror>().CallTimeMax);
        try
        {
            var signed = await call.Get<Mirror>().KeepAsync(organization, line, patience.Token);
            await call.Get<Mirror>().KeepFullAsync(Organization, (FullBooks ?? []).Distinct(), line, patience.Token);
            return new(signed?.Text);
        }
        catch (OperationCanceledException) when (!call.Stop.IsCancellationRequested)
        {
            return new();
        }
    }

    private static async Task<KnownNode> LenderAsync(Call call)
    {
        if (!call.Get<OwnNetwork>().Settings.IsMirror)
            throw new RefusedError(Codes.IllegalState, "This node is not a mirror.");
        if (call.Caller.Peer!.Node is not { } did)
            throw new RefusedError(Codes.Forbidden, "Call hello with the manifest of your node first.");
        // The greeting may have brought the first manifest of a trusted node.
        await call.Get<NodeStandings>().ReviewAsync();
        return await call.Get<KnownNodes>().FindAsync(did) is { IsWatched: true } lender
            ? lender
            : throw new RefusedError(
                Codes.Forbidden, "This mirror does not watch your node. Ask its operator to trust it.");
    }
}

/// <param name="Cosignature">Null while the mirror has more to copy. The lender then calls again.</param>
internal sealed record Kept(string? Cosignature = null)
{
    /// <summary>True if the mirror lacks the manifests that the node's digest stands for.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WantsManifests { get; init; }
}
