using GraphQL.DataLoader;
using GraphQL.Federation;
using GraphQL.Types;
using Growr.Web.Api.Types;

namespace Growr.Web.Api.Federation;

/// <summary>
/// The types this node owns in a graph of several services (Apollo Federation 2): others name one of their records by its key, and it is looked up
/// as the query of the same thing would, with the same rights, for whoever asks.
/// </summary>
internal sealed class OwnedTypes(RecordTypes types)
{
    private readonly Dictionary<string, Owned> _byName = [];

    public IEnumerable<ObjectGraphType> Types => _byName.Values.Select(owned => owned.Type);

    /// <param name="key">The field that is the key, an id.</param>
    /// <param name="query">Finds the record of a key.</param>
    public void Add<T>(string key, Func<string, Query<T?>> query) where T : class =>
        Add(key, (gate, caller, one) => gate.AskAsync(caller, query(one)));

    /// <summary>The same for records without a query of their own.</summary>
    public void Add<T>(string key, Func<Gate, Caller, string, Task<T?>> find) where T : class
    {
        var record = types.Object<T>();
        record.Key(key);
        _byName.Add(record.Name,
            new Owned(record, typeof(T), key, async (gate, caller, one) => await find(gate, caller, one)));
    }

    /// <summary>The type of a record that <see cref="Load"/> gave.</summary>
    public ObjectGraphType TypeOf(object value) => _byName.Values.First(owned => owned.Record == value.GetType()).Type;

    /// <summary>The record that a client named, looked up with the others of its type.</summary>
    /// <exception cref="RefusedError">VALIDATION: this is no name of a record of ours.</exception>
    public IDataLoaderResult<object?> Load(Gate gate, ApiRequest request, object? representation)
    {
        if (representation is not IDictionary<string, object?> told || told.GetTextOrNull(TypeName) is not { } name || !_byName.TryGetValue(name, out var owned))
            throw RefusedError.Invalid(Argument,
                $"Each record needs a {TypeName}: {string.Join(", ", _byName.Keys.Order(StringComparer.Ordinal))}.");
        if (told.GetTextOrNull(owned.Key) is not { } key || !Ids.IsValid(key))
            throw RefusedError.Invalid(Argument, $"A {name} needs its {owned.Key}, an ID.");
        return request.Load($"entity {name}", key,
            keys => ApiRequest.EachAsync(keys, one => owned.Find(gate, request.Caller, one)));
    }

    public const string Argument = "representations";
    private const string TypeName = "__typename";

    private sealed record Owned(
        ObjectGraphType Type, Type Record, string Key, Func<Gate, Caller, string, Task<object?>> Find);
}

file static class Representations
{
    public static string? GetTextOrNull(this IDictionary<string, object?> told, string name) => told.TryGetValue(name, out var value) ? value as string : null;
}
