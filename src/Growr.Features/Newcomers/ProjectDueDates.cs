using System.Collections.Concurrent;
using System.Collections.Immutable;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace;
using static Growr.Actors.Funding.SeniorEvents;

namespace Growr.Features.Newcomers;

/// <summary>
/// The due dates of this node's projects. Guests ask for all of them at once, so they are read from the journal, which
/// wakes no account. Each event is read only once.
/// </summary>
internal sealed class ProjectDueDates(GrowrNode node)
{
    private readonly ConcurrentDictionary<EntityId, (long Seq, ImmutableList<SeniorTermsSet>? Sets)> _read = [];

    public void Forget(TenantId lender)
    {
        foreach (var account in _read.Keys.Where(one => one.Tenant == lender)) _read.TryRemove(account, out _);
    }

    /// <summary>Reads the new events of some funding accounts. One query finds those that have grown.</summary>
    /// <returns>The lenders whose events cannot be read.</returns>
    public HashSet<TenantId> Follow(IReadOnlyCollection<EntityId> accounts) =>
    [
        .. from newest in node.Journal.VersionsOf(accounts)
           where newest.Version > _read.GetValueOrDefault(newest.Entity).Seq
           where node.Guard.Read<SeniorTerms?>(newest.Entity.Tenant, () => [ReadOn(newest.Entity)]) is []
           select newest.Entity.Tenant,
    ];

    /// <summary>The dates as they were last read.</summary>
    public ListedDueDates? Known(TenantId lender, ProjectKey project) =>
        ListedDueDates.Of(project, _read.GetValueOrDefault(FundingGateway.IdOf(lender, project)).Sets?[^1].Terms);

    /// <summary>Each setting of terms that was read, oldest first.</summary>
    public IReadOnlyList<SeniorTermsSet> History(TenantId lender, ProjectKey project) =>
        _read.GetValueOrDefault(FundingGateway.IdOf(lender, project)).Sets ?? [];

    public ListedDueDates? Of(TenantId lender, ProjectKey project) =>
        ListedDueDates.Of(project, ReadOn(FundingGateway.IdOf(lender, project)));

    private SeniorTerms? ReadOn(EntityId account)
    {
        var known = _read.GetValueOrDefault(account);
        foreach (var stored in node.Journal.ReadAfter<SeniorTermsSet>(account, known.Seq))
            known = (stored.Seq, stored.Event is SeniorTermsSet set ? (known.Sets ?? []).Add(set) : known.Sets);
        // A slower request must not replace what a later one has read.
        return _read.AddOrUpdate(account, known, (_, other) => other.Seq > known.Seq ? other : known).Sets?[^1].Terms;
    }
}
