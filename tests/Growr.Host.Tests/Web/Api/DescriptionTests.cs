using GraphQL.Types;
using Growr.Host.Run;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

public sealed class DescriptionTests
{
    [Fact]
    public void Everything_in_the_schema_says_what_it_is()
    {
        var silent = All().Where(part => string.IsNullOrWhiteSpace(part.Description)).Select(part => part.Name).Order(StringComparer.Ordinal);
        Assert.Equal("", string.Join(", ", silent));       // a comment on the record's member in C# is what the API says, too
    }

    /// <summary>Types, fields, values and arguments of the schema, each with its description.</summary>
    internal static IEnumerable<(string Name, string? Description)> All()
    {
        var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        return schema.AllTypes.Where(type => !IsOfTheLibrary(type)).SelectMany(Parts);
    }

    /// <summary>Plain text and numbers, what describes the schema itself, and what federation names.</summary>
    private static bool IsOfTheLibrary(IGraphType type) => type.Name.Contains("__", StringComparison.Ordinal)
        || (type is ScalarGraphType and not EnumerationGraphType && type.GetType().Assembly == typeof(ScalarGraphType).Assembly);

    private static IEnumerable<(string Name, string? Description)> Parts(IGraphType type)
    {
        yield return (type.Name, type.Description);
        if (type is EnumerationGraphType names)
            foreach (var value in names.Values) yield return ($"{type.Name}.{value.Name}", value.Description);
        if (type is not IComplexGraphType record) yield break;
        foreach (var field in record.Fields)
        {
            yield return ($"{type.Name}.{field.Name}", field.Description);
            foreach (var argument in field.Arguments ?? []) yield return ($"{type.Name}.{field.Name}({argument.Name})", argument.Description);
        }
    }
}
