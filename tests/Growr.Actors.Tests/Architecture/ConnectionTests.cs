using Growr.Actors.Common;
using Growr.Host.Run;
using Mono.Cecil;

namespace Growr.Actors.Tests.Architecture;

/// <summary>Everybody reaches a database through <see cref="Database"/>, whose options say how.</summary>
public sealed class ConnectionTests
{
    [Fact]
    public void Only_the_database_opens_a_connection() => Assert.Equal(["Database"], CallersOf(called =>
        called.Name is "OpenConnection" or "OpenConnectionAsync"
        || called.Name is "Open" or "OpenAsync" && IsConnection(called.DeclaringType)));

    // EF Core and Akka.Persistence connect by themselves. The first two give them a database's connection string.
    [Fact]
    public void Only_the_two_dialects_and_two_adapters_make_connections() => Assert.Equal(
        ["AccountsDb", "JournalConnection", "PostgresDatabase", "SqliteDatabase"],
        CallersOf(called => called.Name is "UseSqlite" or "UseNpgsql" or "CreateConnection"
            || called.Name is ".ctor" && IsConnection(called.DeclaringType)
            || called.DeclaringType.Name is "NpgsqlDataSource" or "DbDataSource"));

    private static bool IsConnection(TypeReference type) => type.Name
        is "IDbConnection" or "DbConnection" or "SqliteConnection" or "NpgsqlConnection" or "JournalConnection";

    private static SortedSet<string> CallersOf(Func<MethodReference, bool> isSought)
    {
        var callers = new SortedSet<string>(StringComparer.Ordinal);
        var layers = Composition.Features.Assemblies.Concat([typeof(Database).Assembly, typeof(Composition).Assembly]);
        foreach (var layer in layers)
        {
            using var module = ModuleDefinition.ReadModule(layer.Location);
            callers.UnionWith(
                from type in module.GetTypes()
                from method in type.Methods
                where method.HasBody
                where method.Body.Instructions.Select(step => step.Operand).OfType<MethodReference>().Any(isSought)
                select type.FullName.Split('/')[0].Split('.')[^1]);
        }
        return callers;
    }
}
