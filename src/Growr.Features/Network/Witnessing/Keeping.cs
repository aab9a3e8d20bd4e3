using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Asks our witnesses to keep our books: when they have grown, at most every 12 rounds, and on each new day, so that
/// cosignatures and status lists stay fresh.
/// </summary>
internal sealed class Keeping(
    GrowrNode node, OwnNetwork network, KnownNodes nodes, Visits visits,
    OwnOrganizations organizations, OwnStatusLists lists, Heads heads, AccountsStore store)
    : VisitingJob(node, network, nodes, "witness-requests")
{
    private readonly ConcurrentDictionary<(string Witness, string Organization), (long, DateTime)> _kept = [];
    private readonly ConcurrentDictionary<string, string?> _refusals = [];

    protected override int RestRounds => PauseRoundsMax;

    /// <summary>The code with which a witness has refused this process at the last visit; null if it has not.</summary>
    public string? RefusalOf(string witness) => _refusals.GetValueOrDefault(witness);

    protected override async Task<IEnumerable<string>> DueAsync()
    {
        // A restored node first asks what its witnesses hold: its books may be older than theirs.
        var listed = Network.Settings.Witnesses is [] || Node.IsRestored ? [] : await organizations.ListedAsync();
        return Network.Settings.Witnesses.Where(witness => listed.Any(own => IsDue(witness, own)));
    }

    protected override Task WorkAsync(string did, CancellationToken stop) => visits.RunAsync(did, async visit =>
    {
        var (refusal, isAnyKept) = (default(Refusal), false);
        var contradicted = new List<string>();
        foreach (var own in (await organizations.ListedAsync()).Where(own => IsDue(did, own)))
        {
            try
            {
                await KeepAsync(visit, own);
                isAnyKept = true;
            }
            catch (RefusedError refused)
            {
                refusal = refused.Refusal;
                if (refusal.Code == Codes.Conflict) contradicted.Add(own.Did);
                if (refusal.Code is Codes.Forbidden or Codes.IllegalState) break;
            }
        }
        _refusals[did] = refusal?.Code;
        // The answer brings the proofs, which a witness cannot report to a node that has no address.
        await heads.AskAsync(visit, contradicted);
        if (refusal is not null && !isAnyKept) throw new RefusedError(refusal);
    }, stop);

    private async Task KeepAsync(NodeVisit visit, OwnOrganization own)
    {
        var (state, chars) = (StateOf(own), 0);
        var request = new Keep(own.Did, [.. SharedOf(own).Where(book => !book.Kind.IsPublic).Select(one => one.Key)]);
        var tokens = (await lists.SignAllAsync(own.Tenant)).TakeWhile(token => (chars += token.Length) <= CharsMax);
        request = request with { StatusLists = [.. tokens] };
        Kept kept;
        for (var hasHanded = false; (kept = await visit.CallAsync<Kept>("keep", request)).Cosignature is null;)
        {
            if (!kept.WantsManifests) await Task.Delay(TimeSpan.FromSeconds(1), visit.Stop);
            else if (hasHanded) throw new PeerLostException("Our organizations have changed since the greeting.");
            else await HandManifestsAsync(visit, own);
            hasHanded |= kept.WantsManifests;
        }
        if (!Cosignature.TryRead(kept.Cosignature, Node.Now, out var signed) || !IsOf(signed, visit.Node.Did, own))
        {
            visit.Metrics?.Refused("cosignature");
            throw Cosigning.OtherHistory;
        }
        await store.DoAsync(db => Cosignatures.KeepAsync(db, signed, own.Tenant));
        await foreach (var token in lists.SignFurtherAsync(own.Tenant).Where(token => token.Length <= CharsMax))
            await visit.CallAsync<Kept>("keep", new Keep(own.Did, FurtherList: token));
        _kept[(visit.Node.Did, own.Did)] = state;
    }

    private async Task HandManifestsAsync(NodeVisit visit, OwnOrganization own)
    {
        var texts = await store.DoAsync(db =>
            db.Listings.Where(row => row.Manifest != null).Select(row => row.Manifest!).ToListAsync());
        foreach (var some in texts.Chunk(CharsMax / texts.Select(text => text.Length).Append(1).Max()))
            await visit.CallAsync<Kept>("keep", new Keep(own.Did, Manifests: some));
    }

    private bool IsOf(Cosignature signed, string witness, OwnOrganization own) =>
        signed.Witness == witness && signed.Organization == own.Did
        && !signed.Books.Join(SharedOf(own), head => head.Key, book => book.Key, (head, book) => head.Fits(book.Core))
            .Contains(false);

    private bool IsDue(string witness, OwnOrganization own) =>
        HasBlocks(own) && _kept.GetValueOrDefault((witness, own.Did)) != StateOf(own);

    public bool HasBlocks(OwnOrganization own) =>
        SharedOf(own).Any(book => book.Kind.IsPublic && book.Core.Head.LengthBlocks > 0);

    private (long Blocks, DateTime Day) StateOf(OwnOrganization own) =>
        (SharedOf(own).Sum(book => (long)book.Core.Head.LengthBlocks), Node.Now.UtcDateTime.Date);

    private IEnumerable<BookHandle> SharedOf(OwnOrganization own) =>
        Node.Books.GetValueOrDefault(own.Tenant)?.Handles.Where(book => book.IsShared) ?? [];

    // A request has at most 64 KiB.
    private const int CharsMax = 60_000;
}
