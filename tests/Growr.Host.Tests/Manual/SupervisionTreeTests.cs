using System.Net;
using System.Reflection;
using System.Text.RegularExpressions;
using Akka.Actor;
using Growr.Actors.Swarm;
using Growr.Features.Live;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Support;
using Growr.Web.Ussd;

namespace Growr.Host.Tests.Manual;

/// <summary>ARCHITECTURE.md draws a tree of actor classes. Of Akka's own actors, it need not draw all.</summary>
[Slow]
public sealed partial class SupervisionTreeTests
{
    private static readonly Assembly[] Ours =
        [typeof(SwarmActor).Assembly, .. Composition.Features.Assemblies, typeof(Composition).Assembly];

    [Fact]
    public async Task The_architecture_draws_the_actors_of_a_running_node_and_names_all_others()
    {
        using var dht = await DhtBootstrapNode.StartAsync(new(IPAddress.Loopback, 0), null, [], TimeProvider.System);
        await using var peer = new TestNode(TimeProvider.System);
        await using var own = new TestNode(TimeProvider.System)
        {
            Changed = usual => (usual with { Discovery = new() { Bootstrap = [dht.Address] } }).With(Ussd),
        };
        await peer.StartAsync();
        await own.StartAsync();
        await own.OperatorAsync();
        var borrower = await (await Lender.FoundAsync(own.Gate)).BorrowerAsync();
        await new Handset(own.Public.Endpoint, borrower.Phone).TypeAsync();
        _ = own.Gate.Get<LiveNews>();
        using var visit = await own.Node.Peers!.DialAsync(peer.Node.Endpoint, TestContext.Current.CancellationToken);

        var system = (ExtendedActorSystem)own.Node.Actors;
        var running = Below(system.Guardian, "/user").Concat(Below(system.SystemGuardian, "/system")).ToList();

        var page = new ManualPage("ARCHITECTURE.md").Text;
        var drawn = Drawn(page).ToList();
        var undrawn = running.Where(one => Ours.Contains(one.Class.Assembly)).Select(one => one.Path).Except(drawn);
        var unnamed =
            from type in Ours.SelectMany(assembly => assembly.GetTypes())
            where !type.IsNested && type.IsSubclassOf(typeof(ActorBase))
                && !Regex.IsMatch(page, $@"\b{NameOf(type)}\b")
            select NameOf(type);
        string[] faults =
        [
            .. drawn.Except(running.Select(one => one.Path)).Select(path => $"{path} is drawn, but does not run."),
            .. undrawn.Select(path => $"{path} runs, but is not drawn."),
            .. unnamed.Select(name => $"{name} is an actor, but is not named."),
        ];
        Assert.True(faults is [], string.Join('\n', faults));
    }

    private static UssdSettings Ussd =>
        new() { Doors = [("africastalking", Handset.Secret)], AnswerWithin = TimeSpan.FromMinutes(1) };

    /// <summary>Each actor below a parent, with a path of class names such as <c>/user/SwarmActor</c>.</summary>
    private static IEnumerable<(string Path, Type Class)> Below(IActorRef parent, string path)
    {
        foreach (var child in ((ActorRefWithCell)parent).Children.OfType<ActorRefWithCell>())
        {
            var type = child.Underlying.Props.Type;
            var own = $"{path}/{NameOf(type)}";
            yield return (own, type);
            foreach (var descendant in Below(child, own))
                yield return descendant;
        }
    }

    /// <summary>The same paths from the page's first block of text, which indents each level by three.</summary>
    private static IEnumerable<string> Drawn(string page)
    {
        List<string> path = [];
        foreach (Match line in Branch().Matches(page.Split("```text\n")[1].Split("```")[0]))
        {
            path = [.. path.Take(line.Groups[1].Length / 3), line.Groups[2].Value];
            if (path.Count > 1)
                yield return string.Join('/', path);
        }
    }

    private static string NameOf(Type type) => type.Name.Split('`')[0];

    [GeneratedRegex(@"^([│├└─ ]*)([/\w]+)", RegexOptions.Multiline)]
    private static partial Regex Branch();
}
