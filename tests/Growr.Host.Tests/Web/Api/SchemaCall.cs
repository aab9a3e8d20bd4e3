using System.Runtime.CompilerServices;
using GraphQL.Types;

namespace Growr.Host.Tests.Web.Api;

/// <summary>A document for one field of the API's roots, made from the schema: with every argument it needs and every id it takes.</summary>
internal sealed record SchemaCall(string Field, string Query, Dictionary<string, object?> Variables)
{
    public const string CommandId = "commandId";

    private static readonly ConditionalWeakTable<FieldType, string> Selections = [];

    /// <summary>Whether the field takes an id of anything, apart from that of its command.</summary>
    public static bool TakesIds(FieldType field) => IdsOf(field).Any();

    /// <summary>Where the field takes ids, by name, apart from that of its command.</summary>
    public static IEnumerable<string> IdsOf(FieldType field) => field.Arguments?.Where(argument => argument.Name != CommandId).SelectMany(argument => IdsIn(argument.ResolvedType!, argument.Name)) ?? [];

    /// <param name="kind">query, mutation or subscription.</param>
    /// <param name="field">The field.</param>
    /// <param name="id">For every id it takes.</param>
    /// <param name="command">Id of the command.</param>
    /// <param name="own">The one place where it takes another id, and that id.</param>
    public static SchemaCall Of(string kind, FieldType field, string id, string command, (string Name, string Id) own = default)
    {
        var arguments = field.Arguments?.Where(argument => argument.ResolvedType is NonNullGraphType || HasId(argument.ResolvedType!)).ToList() ?? [];
        var declared = string.Join(", ", arguments.Select(argument => $"${argument.Name}: {argument.ResolvedType}"));
        var given = string.Join(", ", arguments.Select(argument => $"{argument.Name}: ${argument.Name}"));
        var lists = arguments.Count == 0 ? ("", "") : ($"({declared})", $"({given})");
        return new SchemaCall(field.Name, $"{kind}{lists.Item1} {{ {field.Name}{lists.Item2} {SelectionOf(field)} }}",
            arguments.ToDictionary(argument => argument.Name, argument => argument.Name == CommandId ? command : Sample(argument.ResolvedType!, id, argument.Name, own)));
    }

    public static string SelectionOf(FieldType field) =>
        Selections.GetValue(field, one => Selection(one.ResolvedType!, 0));

    private static bool HasId(IGraphType type) => IdsIn(type, "").Any();

    private static IEnumerable<string> IdsIn(IGraphType type, string name) => Bare(type) switch
    {
        IdGraphType => [name],
        IInputObjectGraphType input => input.Fields.SelectMany(field => IdsIn(field.ResolvedType!, field.Name)),
        _ => [],
    };

    private static object? Sample(IGraphType type, string id, string name, (string Name, string Id) own) => Bare(type) switch
    {
        _ when ItemOf(type) is { } item => Bare(item) is IInputObjectGraphType or IdGraphType ? new[] { Sample(item, id, name, own) } : [],
        IdGraphType => name == own.Name ? own.Id : id,
        IInputObjectGraphType input => input.Fields.Where(field => field.ResolvedType is NonNullGraphType || HasId(field.ResolvedType!))
            .ToDictionary(field => field.Name, field => Sample(field.ResolvedType!, id, field.Name, own)),
        EnumerationGraphType names => names.Values.Last().Name,
        BooleanGraphType => true,
        IntGraphType or LongGraphType => 3,
        { Name: "Date" } => name == "untilOn" ? "2026-03-01" : "2026-02-01",
        { Name: "Instant" } => "2026-02-01T00:00:00Z",
        { Name: "Rate" or "Factor" } => "1",
        { Name: "CurrencyCode" } => "KES",
        { Name: "Json" } => new Dictionary<string, object?>(),
        _ when name == "amount" => "1000",
        _ when name == "currency" => "KES",
        _ => "x",
    };

    /// <summary>What an answer says, one level of records deep, so that something that should not be there is seen. Pages are no level.</summary>
    private static string Selection(IGraphType type, int depth)
    {
        if (Bare(type) is UnionGraphType) return "{ __typename }";
        if (Bare(type) is not IObjectGraphType record) return "";
        var below = record.Name.EndsWith("Page", StringComparison.Ordinal) || record.Name.EndsWith("Edge", StringComparison.Ordinal) ? depth : depth + 1;
        var fields = record.Fields.Where(field => field.Arguments is null or { Count: 0 } && (Bare(field.ResolvedType!) is not IObjectGraphType || depth < 2))
            .Select(field => $"{field.Name} {Selection(field.ResolvedType!, below)}").ToList();
        return $"{{ __typename {string.Join(' ', fields)} }}";
    }

    private static IGraphType? ItemOf(IGraphType type) => type switch
    {
        NonNullGraphType { ResolvedType: { } inner } => ItemOf(inner),
        ListGraphType list => list.ResolvedType,
        _ => null,
    };

    private static IGraphType Bare(IGraphType type) => type is IProvideResolvedType { ResolvedType: { } inner } ? Bare(inner) : type;
}
