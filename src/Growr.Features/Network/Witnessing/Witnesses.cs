using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>Gathers what the operator's page and the metrics show of mirrors and witnesses.</summary>
internal sealed class Witnesses(
    OwnNetwork network, OwnOrganizations organizations, KnownNodes nodes, Keeping keeping, Cosignatures cosignatures,
    MirrorSpace space, AccountsStore store, AccountKeys keys, TimeProvider clock)
{
    public async Task<WitnessingStatus> StatusAsync() => !network.IsOn ? new(null, [], []) : new(
        network.Settings.IsMirror ? await space.UseAsync() : null,
        network.Settings.Witnesses is [] ? [] : await OwnAsync(),
        await store.DoAsync(ConflictsAsync));

    private async Task<List<OwnWitness>> OwnAsync()
    {
        var own = (await organizations.ListedAsync()).FindAll(keeping.HasBlocks);
        var signed = await cosignatures.HeldAsync(own.ConvertAll(one => one.Did), hasHistory: false);
        var witnesses = new List<OwnWitness>();
        foreach (var did in network.Settings.Witnesses)
        {
            var times = own.ConvertAll(one => signed[one.Did].FirstOrDefault(by => by.Witness == did)?.IssuedAt);
            var isOverdue = !times.All(at => clock.GetUtcNow() - at < OverdueAfter);
            var (known, oldest) = (await nodes.FindAsync(did), times.Order().FirstOrDefault());
            witnesses.Add(new(did, known?.Manifest.Name, known?.Domain, oldest, isOverdue, keeping.RefusalOf(did)));
        }
        return witnesses;
    }

    private async Task<List<KnownConflict>> ConflictsAsync(AccountsDb db) => (await (
        from conflict in db.Conflicts
        join lender in db.KnownOrganizations on conflict.Organization equals lender.Did
        join node in db.Nodes on lender.NodeDid equals node.Did
        where node.Trust != NodeTrust.Blocked
        orderby conflict.FoundAt descending
        select new { conflict, lender, node.Domain })
        .Take(ConflictsMax).AsNoTracking().ToListAsync())
        .ConvertAll(one => Shown(one.conflict, one.lender, one.Domain));

    private KnownConflict Shown(ConflictRow proof, KnownOrganizationRow lender, string? domain)
    {
        var said = OrganizationManifest.ReadStored(lender.Manifest);
        return new(lender.Did, said.Name, lender.NodeDid, domain, proof.Book, proof.FoundAt)
        {
            IsInConflict = lender.IsInConflict,
            IsOpen = said.IsOpen(proof.Book),
            IsRetired = lender.ReadHosts(clock.GetUtcNow()).IsRetired(proof.Book),
            IsSetAside = proof.IsSetAside,
            RestartReason = said.RestartReason,
            AcceptedAt = proof.AcceptedAt,
            AcceptedReason = proof.AcceptedReason is { } box ? keys.OpenReason(MembershipRules.Node, box) : null,
        };
    }

    private const int ConflictsMax = 100;
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromDays(2);
}
