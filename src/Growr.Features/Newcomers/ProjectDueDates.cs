using System.Collections.Concurrent;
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
    private readonly ConcurrentDictionary<EntityId, (long Seq, SeniorTerms? Terms)> _read = [];

    public ListedDueDates? Of(TenantId lender, ProjectKey project)
    {
        var account = FundingGateway.IdOf(lender, project);
        var known = _read.GetValueOrDefault(account);
        foreach (var stored in node.Journal.ReadAfter<SeniorTermsSet>(account, known.Seq))
            known = (stored.Seq, (stored.Event as SeniorTermsSet)?.Terms ?? known.Terms);
        _read[account] = known;
        return ListedDueDates.Of(project, known.Terms);
    }
}
