using System.Collections.Concurrent;
using System.Diagnostics;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Core.Work;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Visits a lender outside the rounds: at once for a waiting step or an opened page, and again until the step is
/// answered. Each investor has a line for each lender.
/// </summary>
internal sealed class RemoteWorker(
    GrowrNode node, OwnNetwork network, Visits visits, LenderVisit lenderVisit, MetLenders lenders,
    RemoteIntents intents, KnownOrganizations organizations) : NetworkWorker(node, network, "The investment visit")
{
    private readonly ConcurrentDictionary<string, long> _lookedAt = [];
    private readonly ConcurrentDictionary<string, int> _tries = [];

    public void VisitNow(string organizationDid, ActorId investor) => Wake(LineOf(organizationDid, investor.Value));

    /// <summary>An investor looks at an investment. A page that stays open causes a visit every few seconds.</summary>
    public void Look(string organizationDid, ActorId investor)
    {
        var line = LineOf(organizationDid, investor.Value);
        if (!Network.IsOn || (_lookedAt.TryGetValue(line, out var last) && Stopwatch.GetElapsedTime(last) < Pause(2)))
            return;
        _lookedAt[line] = Stopwatch.GetTimestamp();
        Wake(line);
    }

    public override async Task<WorkerActor.Wake[]> FindAsync()
    {
        var waiting = new List<WorkerActor.Wake>();
        foreach (var met in Network.VisitsHere ? await lenders.AllAsync() : [])
            if (LineOf(met.OrganizationDid, met.UserId) is var line && !_tries.ContainsKey(line)
                && await IsWaitingAsync(met))
                waiting.Add(new(line));
        return [.. waiting];
    }

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (Network.VisitsHere && line.Split('/') is [var organization, var user]
            && await lenders.FindAsync(organization, new(user)) is { } met
            && await organizations.FindAnyAsync(organization) is { Node: { Trust: not NodeTrust.Blocked } at })
        {
            await VisitAsync(at, met, stop);
            if (await IsWaitingAsync(met))
                return Pause(_tries.AddOrUpdate(line, 0, (_, tries) => tries + 1));
        }
        _tries.TryRemove(line, out _);
        return null;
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

    /// <summary>A second, doubled so many times, and at most a round.</summary>
    private TimeSpan Pause(int doublings) =>
        TimeSpan.FromSeconds(Math.Min(Math.Pow(2, doublings), Network.Settings.VisitEvery.TotalSeconds));

    private static string LineOf(string organizationDid, string user) => $"{organizationDid}/{user}";
}
