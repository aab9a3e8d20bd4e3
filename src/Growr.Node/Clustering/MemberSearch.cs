using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>Looks for members that already form a cluster.</summary>
internal sealed class MemberSearch(ActorSystem system, MemberSettings settings)
{
    private readonly Address _self = Cluster.Get(system).SelfAddress;

    /// <summary>Finds those to join. It ends only when it is certain.</summary>
    /// <param name="others">Reads the other members from the database.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>Empty when nobody else is running, so that this member begins a cluster.</returns>
    /// <exception cref="UserError">Others are running, but cannot be reached.</exception>
    public async Task<IReadOnlyList<Address>> FindAsync(Func<List<MemberRow>> others, CancellationToken stop)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(BetweenLooks, stop))
        {
            var (listed, named) = (others(), await NamedAsync(stop));
            var running = listed.Where(member => member.IsRunning).ToList();
            // An address without a running member is looked at, too: the database forgets who runs when it is restarted.
            var known = running.Select(AddressOf).ToHashSet();
            var answering = await AnsweringAsync([.. listed.Select(AddressOf), .. named], known);
            var trusted = answering.Intersect(known).ToList();
            if (trusted.Count > 0)
                return trusted;
            var passed = Stopwatch.GetElapsedTime(began);
            // Whoever answers and never takes its name belongs to the cluster that this database was copied from.
            if (running.Count == 0 && (answering.Count == 0 || passed > NameTakenWithin))
                return answering.Intersect(named).FirstOrDefault() is { } foreign
                    ? throw new UserError(
                        $"The member at {foreign.Host}:{foreign.Port} uses another database. Give all members the "
                            + "same --database, or correct --seed and --seed-dns."
                    )
                    : [];
            if (passed > ReachedWithin)
                throw JoiningRules.Silent(running);
        }
    }

    private async Task<List<Address>> AnsweringAsync(IEnumerable<Address> places, HashSet<Address> running)
    {
        var asked = places
            .Distinct()
            .Where(place => place != _self)
            .Select(async place => (Place: place, IsMember: await IsMemberAsync(place, running.Contains(place))));
        return [.. (await Task.WhenAll(asked)).Where(answer => answer.IsMember).Select(answer => answer.Place)];
    }

    private async Task<bool> IsMemberAsync(Address place, bool isRunning)
    {
        try
        {
            // Refused at once where there is no process, which actors would only find out by waiting. Whoever runs
            // would take it for an attack when nothing is said.
            if (!isRunning)
                await ConnectAsync(place);
            await system.ActorSelection($"{place}/user/{MemberWatch.Name}").ResolveOne(AnswerTime);
            return true;
        }
        catch (Exception silent) when (silent is SocketException or OperationCanceledException or ActorNotFoundException)
        {
            return false;
        }
    }

    private static async Task ConnectAsync(Address place)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var late = new CancellationTokenSource(AnswerTime);
        await socket.ConnectAsync(place.Host!, place.Port!.Value, late.Token);
    }

    /// <summary>Where members could be according to the settings.</summary>
    private async Task<List<Address>> NamedAsync(CancellationToken stop)
    {
        var named = settings.Seeds.Select(seed => At(seed.Host, seed.Port)).ToList();
        if (settings.SeedDns is not { } name)
            return named;
        try
        {
            var found = await Dns.GetHostAddressesAsync(name, stop);
            return [.. named, .. found.Select(address => At($"{address}", settings.Address.Port))];
        }
        catch (SocketException)
        {
            // A service without members has no addresses yet.
            return named;
        }
    }

    private Address AddressOf(MemberRow member)
    {
        var colon = member.Address.LastIndexOf(':');
        return At(member.Address[..colon], int.Parse(member.Address[(colon + 1)..], CultureInfo.InvariantCulture));
    }

    private Address At(string host, int port) => _self.WithHost(host).WithPort(port);

    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan NameTakenWithin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ReachedWithin = TimeSpan.FromSeconds(60);
}
