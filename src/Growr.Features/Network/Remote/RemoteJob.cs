using System.Collections.Concurrent;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Visits a lender outside the rounds: at once for a waiting step or an opened page, and again until the step is
/// answered.
/// </summary>
internal sealed class RemoteJob(
    GrowrNode node, OwnNetwork network, Visits visits, LenderVisit lenderVisit, MetLenders lenders,
    RemoteIntents intents, KnownOrganizations organizations)
    : NetworkJob<InvestorAtLender>(node, network, "investments")
{
    private readonly ConcurrentDictionary<InvestorAtLender, long> _lookedAt = [];

    public void VisitNow(string organizationDid, ActorId investor) => Wake(new(organizationDid, investor));

    /// <summary>An investor looks at an investment. A page that stays open causes a visit every few seconds.</summary>
    public void Look(string organizationDid, ActorId investor)
    {
        var key = new InvestorAtLender(organizationDid, investor);
        if (!IsOn || (_lookedAt.TryGetValue(key, out var last) && Clock.GetElapsedTime(last) < Pauses.PauseAfter(3)))
            return;
        _lookedAt[key] = Clock.GetTimestamp();
        Wake(key);
    }

    public override async Task<IEnumerable<InvestorAtLender>> FindAsync()
    {
        var waiting = new List<InvestorAtLender>();
        foreach (var met in Network.VisitsHere ? await lenders.AllAsync() : [])
            if (await IsWaitingAsync(met))
                waiting.Add(new(met.OrganizationDid, new(met.HolderId)));
        return waiting;
    }

    public override async Task<Next> RunAsync(InvestorAtLender key, CancellationToken stop)
    {
        var (organization, investor) = key;
        if (Network.VisitsHere && await lenders.FindAsync(organization, investor) is { } met
            && await organizations.FindAnyAsync(organization) is { Node: { Trust: not NodeTrust.Blocked } at })
        {
            await VisitAsync(at, met, stop);
            if (await IsWaitingAsync(met))
                return Next.Retry(Pauses);
        }
        return Next.Done;
    }

    private async Task VisitAsync(KnownNode at, MetLenderRow met, CancellationToken stop)
    {
        try
        {
            await visits.RunAsync(at.Did, visit => lenderVisit.VisitAsync(visit, met), stop);
        }
        catch (PeerLostException)
        {
            await lenderVisit.MissedAsync(at, stop);
        }
    }

    private async Task<bool> IsWaitingAsync(MetLenderRow met) =>
        (await intents.OfAsync(met)).Exists(deal => deal.State.Step is not null);

    private Backoff Pauses => field ??= Backoff.Doubling(TimeSpan.FromSeconds(1), Network.Settings.VisitEvery);
}

internal sealed record InvestorAtLender(string OrganizationDid, ActorId Investor);
