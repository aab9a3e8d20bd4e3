using Growr.Actors.Common;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Architecture;

/// <summary>Who may import whom. A new arrow is a change of these tables, reviewed like one.</summary>
public sealed class RoomTests
{
    private static readonly string[] DomainRooms =
        ["Tenancy", "Identity", "Projects", "Lending", "Funding", "Investing", "Payments", "Statements", "Rails"];

    private static readonly Dictionary<string, string[]> MayImport = new()
    {
        ["Common"] = [],
        ["Tenancy"] = ["Common"],
        ["Identity"] = ["Common"],
        ["Projects"] = ["Common"],
        ["Lending"] = ["Common"],
        ["Funding"] = ["Common"],
        ["Investing"] = ["Common"],
        ["Payments"] = ["Common"],
        ["Rails"] = ["Common"],
        ["Statements"] = ["Common"],
        ["Feeds"] = ["Common"],
        ["Network"] = ["Common"],
        ["Swarm"] = ["Common", "Feeds", "Network"],
        ["Marketplace"] = ["Common", "Books", .. DomainRooms],
        ["Accounting"] = ["Common", .. DomainRooms],
        ["Origination"] = ["Common", .. DomainRooms],
        ["Books"] = ["Common", "Feeds", .. DomainRooms],
    };

    [Fact]
    public void The_protocol_library_imports_no_actor_socket_file_clock_or_randomness()
    {
        string[] banned =
        [
            "Akka.", "System.Net.", "System.IO.File", "System.IO.Directory", "System.IO.Pipes", "System.TimeProvider", "System.DateTime",
            "System.Diagnostics.Stopwatch", "System.Random", "System.Security.Cryptography.RandomNumberGenerator",
            "System.Threading.Timer", "System.Threading.Tasks.Task", "System.Environment",
        ];
        var arrows = References.Of(typeof(TreeNode).Assembly)
            .Where(pair => banned.Any(name => pair.Used.FullName.StartsWith(name, StringComparison.Ordinal)))
            .Select(pair => $"{pair.User.FullName} -> {pair.Used.FullName}");
        Assert.Empty(arrows);
    }

    [Fact]
    public void The_rules_import_no_actor_database_socket_or_file()
    {
        string[] banned =
        [
            "Akka.", "LinqToDB.", "Microsoft.Data.", "Microsoft.EntityFrameworkCore.", "Npgsql.", "RocksDbSharp.",
            "System.Data.Common.", "System.Net.Http.", "System.Net.Sockets.", "System.IO.File", "System.IO.Directory",
        ];
        var arrows = References.Of(typeof(Money).Assembly)
            .Where(pair => banned.Any(name => pair.Used.FullName.StartsWith(name, StringComparison.Ordinal)))
            .Select(pair => $"{pair.User.FullName} -> {pair.Used.FullName}");
        Assert.Empty(arrows);
    }

    [Fact]
    public void Every_aggregate_and_every_event_is_among_the_rules()
    {
        var misplaced = typeof(Database).Assembly.GetTypes().Where(type => type.GetInterfaces()
            .Any(contract => contract == typeof(IDomainEvent) || contract.Name == typeof(IAggregate<,,>).Name));
        Assert.Empty(misplaced);
    }

    [Fact]
    public void Rooms_import_only_the_rooms_they_may()
    {
        var arrows = RoomArrows()
            .Where(arrow => !AreDomainNeighbours(arrow.From, arrow.To))
            .Where(arrow => !MayImport.TryGetValue(arrow.From, out var allowed) || !allowed.Contains(arrow.To))
            .Select(arrow => $"{arrow.User} -> {arrow.Used}");
        Assert.Empty(arrows);
    }

    [Fact]
    public void Domain_rooms_see_only_the_protocol_of_another_room()
    {
        var words = Repository.Sources("src/Growr.Actors.Rules")
            .Where(path => path.EndsWith("Protocol.cs", StringComparison.Ordinal))
            .SelectMany(Repository.TypesDeclaredIn).ToHashSet();
        var arrows = RoomArrows()
            .Where(arrow => AreDomainNeighbours(arrow.From, arrow.To) && !words.Contains(arrow.Used.Split('.')[^1]))
            .Select(arrow => $"{arrow.User} -> {arrow.Used}");
        Assert.Empty(arrows);
    }

    [Fact]
    public void Domain_rooms_know_neither_feeds_nor_peers_nor_the_log()
    {
        var arrows = NodeTypes.Assemblies.SelectMany(References.Of)
            .Where(pair => DomainRooms.Append("Common").Contains(RoomOf(pair.User.Namespace)))
            .Where(pair => pair.Used.Namespace.StartsWith("Growr.Hypercore", StringComparison.Ordinal)
                && pair.Used.Namespace != "Growr.Hypercore.Crypto")
            .Select(pair => $"{pair.User.FullName} -> {pair.Used.FullName}");
        Assert.Empty(arrows);
    }

    [Fact]
    public void Every_room_of_the_actors_is_in_the_table() =>
        Assert.Empty(NodeTypes.Assemblies.SelectMany(References.Of)
            .Select(pair => RoomOf(pair.User.Namespace)).OfType<string>().Distinct().Except(MayImport.Keys));

    private static IEnumerable<(string From, string To, string User, string Used)> RoomArrows() =>
        from pair in NodeTypes.Assemblies.SelectMany(References.Of)
        let @from = RoomOf(pair.User.Namespace)
        let to = RoomOf(pair.Used.Namespace)
        where @from is not null && to is not null && @from != to
        select (@from, to, pair.User.FullName, pair.Used.FullName);

    private static bool AreDomainNeighbours(string from, string to) => DomainRooms.Contains(from) && DomainRooms.Contains(to);

    private static string? RoomOf(string @namespace) =>
        @namespace.StartsWith("Growr.Actors.", StringComparison.Ordinal) ? @namespace.Split('.')[2] : null;
}
