using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Witnessing;

/// <summary>Signs for this mirror. Two of its cosignatures never contradict each other.</summary>
internal sealed class Cosigning(GrowrNode node, OwnNetwork network, AccountsStore store, NetworkMetrics metrics)
{
    public static RefusedError OtherHistory =>
        new(Codes.Conflict, "These books contradict an earlier version, so this mirror does not sign them.");

    public Task<Cosignature?> LastAsync(string organization) => store.DoAsync(db => LastAsync(db, organization));

    /// <summary>
    /// Signs what the copies hold. The heads are stored by compare-and-set before the signature leaves: of two who sign
    /// at once, one starts again from the other's heads.
    /// </summary>
    /// <exception cref="RefusedError">CONFLICT: a copy lacks the head that was signed last.</exception>
    public Task<Cosignature?> SignAsync(OrganizationManifest organization) => store.DoAsync(async db =>
    {
        if (await db.KnownOrganizations.FindAsync(organization.Did) is not { } lender
            || lender.NodeDid != organization.Node)
            return null;
        var (last, heads) = (await LastAsync(db, organization.Did), new List<CosignedHead>());
        var hosts = lender.ReadHosts(node.Now);
        foreach (var book in organization.Books)
            if (await db.MirroredBooks.FindAsync(organization.Did, book.Key.ToId()) is { IsKept: true } row
                && await AdvanceAsync(row, hosts.IsRetired(row.Key)) is { } head)
                heads.Add(head);
        if (heads.Count == 0) return null;
        if (last?.Node == organization.Node && last.Books.SequenceEqual(heads) && MirrorRules.IsOfToday(last, node.Now))
            return last;
        return await SignAsync(db, organization, heads, last);
    });

    /// <summary>
    /// Names a new host at once, with the heads that were signed last. A conflict or lack of room can keep its books
    /// from ever being signed, and readers would then be sent to the former host.
    /// </summary>
    public async Task NameHostAsync(AccountsDb db, OrganizationManifest organization)
    {
        if (network.Settings.IsMirror && await LastAsync(db, organization.Did) is { } last)
            await SignAsync(db, organization, last.Books, last);
    }

    /// <summary>Stores the head of a copy without signing it, if it continues the stored one.</summary>
    public Task RecordAsync(string organization, CoreKey book) => store.DoAsync(async db =>
    {
        using var copy = await node.Copies.OpenAsync(book);
        if (await db.MirroredBooks.FindAsync(organization, book.ToId()) is not { IsKept: true } row
            || copy?.Core is not { ContiguousLengthBlocks: > 0 } core
            || MirrorRules.NextHead(core, row.Signed) is not { } head)
            return false;
        row.SignedLength = (long)head.LengthBlocks;
        row.SignedHash = head.TreeHash;
        return true;
    });

    private async Task<Cosignature> SignAsync(
        AccountsDb db, OrganizationManifest organization, IReadOnlyList<CosignedHead> heads, Cosignature? last)
    {
        // The clock may have been set back.
        var now = last?.IssuedAt > node.Now ? last.IssuedAt : node.Now;
        if (last is not null && last.Node != organization.Node)
        {
            // Readers compare their copies of the retired books with this one, which is older than their own change.
            await Cosignatures.KeepLastAtHostAsync(db, last);
            if (now.ToUnixTimeSeconds() == last.Iat) now = now.AddSeconds(1);
        }
        var since = last?.Node == organization.Node ? last.Since : now.ToUnixTimeSeconds();
        var signed = Cosignature.Sign(network.Signer, organization.Did, heads, now, organization.Node, since);
        await Cosignatures.KeepAsync(db, signed);
        return signed;
    }

    private async Task<CosignedHead?> AdvanceAsync(MirroredBookRow row, bool isRetired)
    {
        using var copy = await node.Copies.OpenAsync(row.Book);
        if (copy?.Core is not { ContiguousLengthBlocks: > 0 } core) return null;
        if (MirrorRules.NextHead(core, row.Signed) is not { } head)
        {
            metrics.Refused("head");
            return isRetired ? null : throw OtherHistory;
        }
        (row.SignedLength, row.SignedHash) = ((long)head.LengthBlocks, head.TreeHash);
        return head;
    }

    private async Task<Cosignature?> LastAsync(AccountsDb db, string organization) =>
        await db.Cosignatures.FindAsync(organization, network.Did, CosignatureRow.Newest) is { } row
            ? Cosignature.ReadStored(row.Text)
            : null;
}
