using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;

namespace Growr.Features.Network.Witnessing;

/// <summary>How long the books of our own and of mirrored organizations are, and what is known of them.</summary>
/// <param name="Organizations">Their DIDs. Those of which there is nothing to tell are left out.</param>
/// <param name="History">True also gives the first cosignature of each month.</param>
[Named("heads")]
internal sealed record GetHeads(IReadOnlyList<string> Organizations, bool History = false) : PeerCall<HeadList>
{
    public const int CountMax = 100;

    protected override async Task<HeadList> RunAsync(Call call)
    {
        if (Organizations.Count > CountMax)
            throw RefusedError.Invalid("organizations", $"A page has 1 to {CountMax} items.");
        var own = (await call.Get<OwnOrganizations>().ListedAsync()).ToDictionary(one => one.Did);
        var signed = await call.Get<Cosignatures>().HeldAsync(Organizations, History);
        var (found, bytes) = (new List<OrganizationHeads>(), 0);
        foreach (var did in Organizations.Distinct())
        {
            var heads = own.TryGetValue(did, out var ours) ? OfOwn(call.Node, ours) : await OfOtherAsync(call, did);
            if (heads is null) continue;
            heads = heads with { Cosignatures = NewestOf(signed[did]) };
            if (!History) heads = heads with { Manifest = null, Listed = null };
            bytes += JsonSerializer.SerializeToUtf8Bytes(heads, PeerJson.Options).Length;
            if (bytes > AnswerBytesMax) return new(found) { More = true };
            found.Add(heads);
        }
        return new(found);
    }

    private static OrganizationHeads OfOwn(GrowrNode node, OwnOrganization own)
    {
        var (lengths, open) = (new Dictionary<string, ulong>(), node.Books.GetValueOrDefault(own.Tenant)?.Handles);
        foreach (var book in own.Manifest.Books)
        {
            var written = open?.FirstOrDefault(one => one.Key == book.Key)?.Core.Head.LengthBlocks;
            if (((ulong?)book.ClosedAt ?? written) is { } length) lengths[book.Key.ToId()] = length;
        }
        return new(own.Did, lengths) { Manifest = own.Manifest.Text, Listed = true };
    }

    private static async Task<OrganizationHeads?> OfOtherAsync(Call call, string did)
    {
        if (await call.Get<KnownOrganizations>().FindAnyAsync(did) is not { Node.Trust: not NodeTrust.Blocked } known)
            return null;
        var lengths = (await call.Get<Mirror>().LengthsAsync(did)).ToDictionary(of => of.Key.ToId(), of => of.Value);
        var conflicts = await call.Get<Conflicts>().OfAsync(known);
        return lengths.Count + conflicts.Count == 0
            ? null
            : new(did, lengths) { Conflicts = conflicts, Manifest = known.Manifest.Text, Listed = known.IsListed };
    }

    private static List<string> NewestOf(IEnumerable<Cosignature> oldestFirst)
    {
        var chars = 0;
        return [.. oldestFirst.Reverse().Select(one => one.Text).TakeWhile(text => (chars += text.Length) <= CharsMax)];
    }

    // An answer has at most 1 MiB, and one organization always fits: its conflicts take at most half of that.
    private const int AnswerBytesMax = 1_000_000;
    private const int CharsMax = 400_000;
}

internal sealed record HeadList(IReadOnlyList<OrganizationHeads> Organizations)
{
    /// <summary>True if the answer was full. The caller asks again for those that are missing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool More { get; init; }
}

internal sealed record OrganizationHeads(string Id, IReadOnlyDictionary<string, ulong> Lengths)
{
    public IReadOnlyList<string> Cosignatures { get; init; } = [];

    public IReadOnlyList<Conflict> Conflicts { get; init; } = [];

    /// <summary>With the history: the organization's manifest, for a reader that knows only its DID.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Manifest { get; init; }

    /// <summary>With the history: whether a manifest of its node that is in force counts it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Listed { get; init; }
}
