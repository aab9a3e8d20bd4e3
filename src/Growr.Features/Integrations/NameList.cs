using System.Collections.Immutable;

namespace Growr.Features.Integrations;

/// <summary>A set of an enumeration's values in one column: their names, with spaces between them.</summary>
internal static class NameList
{
    public static string Write<T>(IEnumerable<T> values) where T : struct, Enum =>
        string.Join(' ', values.Distinct().Order());

    /// <summary>Names that only a later release knows are left out.</summary>
    public static ImmutableArray<T> Read<T>(string names) where T : struct, Enum =>
        [.. names.Split(' ').Intersect(Enum.GetNames<T>()).Select(Enum.Parse<T>)];
}
