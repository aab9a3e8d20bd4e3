using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>Of each witness and organization, the newest cosignature and the first of each month.</summary>
internal sealed class Cosignatures(OwnNetwork network, AccountsStore store)
{
    /// <summary>Those that count for an organization, ours or another node's, the oldest first.</summary>
    public async Task<IReadOnlyList<Cosignature>> TrustedAsync(string organization) =>
        [.. (await TrustedAsync([organization]))[organization]];

    /// <summary>The same by organization. Introduced witnesses do not count: a lender can introduce its own.</summary>
    public Task<ILookup<string, Cosignature>> TrustedAsync(IReadOnlyCollection<string> organizations) =>
        ReadAsync(organizations, hasHistory: true, alsoOf: []);

    /// <summary>Those that are passed on: also those of our own witnesses.</summary>
    public Task<ILookup<string, Cosignature>> HeldAsync(IReadOnlyCollection<string> organizations, bool hasHistory) =>
        ReadAsync(organizations, hasHistory, network.Settings.Witnesses);

    /// <summary>Stores a verified cosignature if it is the newest, or the first of its month.</summary>
    public static async Task<bool> KeepAsync(AccountsDb db, Cosignature offered, TenantId? own = null)
    {
        var isFirst = await PutAsync(db, offered, offered.Month, held => held.IsAfter(offered), own);
        return await PutAsync(db, offered, CosignatureRow.Newest, offered.Replaces, own) || isFirst;
    }

    /// <summary>Stores for good what this mirror has signed last before it changed an organization's host.</summary>
    public static Task KeepLastAtHostAsync(AccountsDb db, Cosignature last) =>
        PutAsync(db, last, -1 - (int)(last.Iat % int.MaxValue), last.IsAfter, own: null);

    private static async Task<bool> PutAsync(
        AccountsDb db, Cosignature offered, int month, Func<Cosignature, bool> replaces, TenantId? own)
    {
        if (await db.Cosignatures.FindAsync(offered.Organization, offered.Witness, month) is not { } row)
            db.Cosignatures.Add(new()
            {
                Organization = offered.Organization,
                Witness = offered.Witness,
                Month = month,
                Text = offered.Text,
                TenantId = own?.Value,
            });
        else if (replaces(Cosignature.ReadStored(row.Text))) row.Text = offered.Text;
        else return false;
        return true;
    }

    private async Task<ILookup<string, Cosignature>> ReadAsync(
        IReadOnlyCollection<string> organizations, bool hasHistory, IReadOnlyList<string> alsoOf)
    {
        var texts = await store.DoAsync(db =>
        {
            var counted = db.Nodes.Where(row => row.Trust != NodeTrust.Blocked)
                .Where(row => row.Trust == NodeTrust.Trusted || alsoOf.Contains(row.Did)).Select(row => row.Did);
            return db.Cosignatures.Where(row => organizations.Contains(row.Organization))
                .Where(row => hasHistory || row.Month == CosignatureRow.Newest)
                .Where(row => row.Witness == network.Did || counted.Contains(row.Witness))
                .OrderByDescending(row => row.Month).Select(row => row.Text).ToListAsync();
        });
        return texts.Distinct().Select(Cosignature.ReadStored).OrderBy(one => one.Iat)
            .ToLookup(one => one.Organization);
    }
}
