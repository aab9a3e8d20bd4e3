using System.Text.Json.Nodes;
using GraphQL.Types;
using Growr.Actors.Common;
using Growr.Host.Run;
using Growr.Host.Tests.Web.Api;
using Growr.Web.Api;

namespace Growr.Benchmarks.Everything;

/// <summary>The schema's queries and mutations, and documents that ask for all of an answer.</summary>
internal static class Fields
{
    private static readonly GrowrSchema Schema = Initialized();

    public static IEnumerable<FieldType> Queries => Schema.Query.Fields;

    public static IEnumerable<FieldType> All => Queries.Concat(Schema.Mutation!.Fields);

    public static IEnumerable<string> Subjects => All.Select(one => one.Name);

    public static string KindOf(FieldType field) => Schema.Query.HasField(field.Name) ? "query" : "mutation";

    /// <param name="field">The field.</param>
    /// <param name="arguments">As GraphQL, without the command's ID.</param>
    public static string DocumentOf(FieldType field, string arguments)
    {
        if (field.Arguments?.Find(SchemaCall.CommandId) is not null)
            arguments = $"{SchemaCall.CommandId}: \"{Ids.NewRandom()}\" {arguments}";
        var list = arguments is "" ? "" : $"({arguments})";
        return $"{KindOf(field)} {{ {field.Name}{list} {SchemaCall.SelectionOf(field)} }}";
    }

    public static string Literal(JsonNode? value) => value switch
    {
        null => "null",
        JsonArray items => $"[{string.Join(' ', items.Select(Literal))}]",
        JsonObject record => $"{{{string.Join(' ',
            from one in record where one.Key != "__typename" select $"{one.Key}: {Literal(one.Value)}")}}}",
        _ => value.ToJsonString(),
    };

    private static GrowrSchema Initialized()
    {
        var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        return schema;
    }
}
