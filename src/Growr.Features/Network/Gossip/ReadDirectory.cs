using System.Text.Json.Serialization;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>This node and all whose manifests it holds in force, in the order of storing.</summary>
[Named("directory")]
internal sealed record ReadDirectory(string? After = null, int? First = null) : PeerCall<DirectoryPage>
{
    public const int CountMax = 1_000;

    protected override async Task<DirectoryPage> RunAsync(Call call)
    {
        if (First is < 1 or > CountMax) throw RefusedError.Invalid("first", $"A page has 1 to {CountMax} items.");
        await call.Get<OwnManifest>().CurrentAsync();
        return await call.Get<AccountsStore>().DoAsync(db => PageAsync(db, First ?? CountMax, call.Now));
    }

    private async Task<DirectoryPage> PageAsync(AccountsDb db, int first, DateTimeOffset now)
    {
        var head = await db.Directory.AsNoTracking().SingleAsync();
        var end = new DirectoryCursor(head.Epoch, head.LastNumber);
        var after = end.Resume(After);
        if (after == end.Number) return new([], $"{end}", More: false);

        var found = await db.Nodes.Where(row => row.Number > after && row.Number <= end.Number)
            .Where(row => row.ExpiresAt > now && row.Trust != NodeTrust.Blocked && !row.IsUnlisted)
            .OrderBy(row => row.Number).Take(first + 1)
            .Select(row => new Numbered(row.Number, new(row.Did, row.Seq!.Value, row.Trust == NodeTrust.Trusted)))
            .ToListAsync();
        if (head.OwnNumber > after && NodeManifest.ReadStored(head.Manifest!) is { Unlisted: false } own)
            found.Add(new(head.OwnNumber, new(own.Did, own.Seq)));
        var (page, more) = (found.OrderBy(one => one.Number).Take(first).ToList(), found.Count > first);
        return new(page.ConvertAll(one => one.Entry), $"{(more ? end with { Number = page[^1].Number } : end)}", more);
    }

    private sealed record Numbered(long Number, DirectoryEntry Entry);
}

internal sealed record DirectoryPage(IReadOnlyList<DirectoryEntry> Entries, string Cursor, bool More);

/// <param name="Id">The DID of a node.</param>
/// <param name="Seq">The number of its manifest.</param>
/// <param name="Trusted">True if the operator of this directory trusts it.</param>
internal sealed record DirectoryEntry(
    string Id, long Seq,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Trusted = false);
