using System.Text.Json.Nodes;
using GraphQL.Instrumentation;
using Growr.Web.Api.Types;

namespace Growr.Web.Api;

/// <summary>
/// Counts what an answer says while its fields say it: a document may name one long text often, or give a short one a long name, and an answer is in memory as a whole
/// before it leaves.
/// </summary>
internal static class AnswerLength
{
    /// <summary>The longest single text, a wallet's file, has half a million.</summary>
    public const int CharactersMax = 8 * 1024 * 1024;

    /// <summary>For all fields of a schema.</summary>
    public static FieldMiddlewareDelegate Counted(FieldMiddlewareDelegate field) => async context =>
    {
        var said = await field(context);
        var name = context.FieldAst.Alias?.Name ?? context.FieldAst.Name;
        ((ApiRequest)context.UserContext).Say(name.Value.Length + LengthOf(said, isWhole: context.FieldAst.SelectionSet is null));
        return said;
    };

    private static int LengthOf(object? said, bool isWhole) => said switch
    {
        string text => text.Length,
        GivenJson { Json: JsonObject json } when isWhole => json.ToJsonString().Length,
        List<object?> items when isWhole => items.Sum(one => LengthOf(one, isWhole)),
        _ => 0,
    };
}
