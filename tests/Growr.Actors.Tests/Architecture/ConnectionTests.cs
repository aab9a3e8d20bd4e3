using Growr.Actors.Common;
using Growr.Host.Run;
using Mono.Cecil;

namespace Growr.Actors.Tests.Architecture;

/// <summary>Everybody reaches a database through <see cref="Database"/>, whose options say how.</summary>
[Slow]
public sealed class ConnectionTests
{
    private static readonly Lazy<HashSet<Call>> Calls = new(ReadCalls);

    // The probe looks at each host of PostgreSQL, and the link leads to the chosen one.
    private static readonly string[] Openers = ["Database", "HostProbe", "ServerLink"];

    [Fact]
    public void Only_the_database_opens_a_connection() => Assert.Equal(Openers, CallersOf(called =>
        called.Name is "OpenConnection" or "OpenConnectionAsync"
        || called.Name is "Open" or "OpenAsync" && IsConnection(called.DeclaringType)));

    // EF Core and Akka.Persistence connect by themselves. The first two give them a database's connection string,
    // and the third lends EF Core the connections of a file's pool.
    [Fact]
    public void Only_the_two_dialects_and_three_adapters_make_connections() => Assert.Equal(
        ["AccountsDb", "HostProbe", "JournalConnection", "PooledConnection", "ServerLink", "SqliteDatabase"],
        CallersOf(called => called.Name is "UseSqlite" or "UseNpgsql" or "CreateConnection"
            || called.Name is ".ctor" && IsConnection(called.DeclaringType)
            || called.DeclaringType is "NpgsqlDataSource" or "DbDataSource"));

    private static bool IsConnection(string type) => type
        is "IDbConnection" or "DbConnection" or "SqliteConnection" or "NpgsqlConnection" or "JournalConnection";

    private static SortedSet<string> CallersOf(Func<Call, bool> isSought) => new(
        Calls.Value.Where(isSought).Select(call => call.Caller.Split('/')[0].Split('.')[^1]), StringComparer.Ordinal);

    private static HashSet<Call> ReadCalls()
    {
        var calls = new HashSet<Call>();
        var layers = Composition.Features.Assemblies.Concat([typeof(Database).Assembly, typeof(Composition).Assembly]);
        foreach (var layer in layers)
        {
            using var module = ModuleDefinition.ReadModule(layer.Location);
            calls.UnionWith(
                from type in module.GetTypes()
                from method in type.Methods
                where method.HasBody
                from called in method.Body.Instructions.Select(step => step.Operand).OfType<MethodReference>()
                select new Call(type.FullName, called.DeclaringType.Name, called.Name));
        }
        return calls;
    }

    private sealed record Call(string Caller, string DeclaringType, string Name);
}
