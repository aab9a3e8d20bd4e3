using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Integrations;

/// <summary>The fields that each right's description names. It is written apart from the rules.</summary>
internal static partial class DescribedRights
{
    private static readonly string Schema =
        File.ReadAllText(Path.Combine(Sources.Root, "src/Growr.Web/Api/schema.graphql"));

    public static ILookup<string, string> Fields { get; } = (
        from Match right in Right().Matches(Rights().Match(Schema).Value)
        from Match name in Field().Matches(right.Groups["description"].Value)
        select (Right: right.Groups["name"].Value, Field: name.Groups[1].Value))
        .ToLookup(one => one.Right, one => one.Field);

    /// <returns>Null for a field that no right opens.</returns>
    public static string? Of(string field) => Fields.SingleOrDefault(right => right.Contains(field))?.Key;

    [GeneratedRegex("enum ApiRight {[^}]*}")]
    private static partial Regex Rights();

    [GeneratedRegex("\"(?<description>.*)\"\n +(?<name>[A-Z_]+)")]
    private static partial Regex Right();

    [GeneratedRegex(@"`(\w+)`")]
    private static partial Regex Field();
}
