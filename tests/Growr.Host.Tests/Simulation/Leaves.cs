using System.Collections;
using System.Text.Json.Nodes;

namespace Growr.Host.Tests.Simulation;

/// <summary>Takes any command or answer apart, so that a check also covers the fields that are added later.</summary>
internal static class Leaves
{
    public static IEnumerable<(string Path, object Value)> Of(string path, object? whole) => whole switch
    {
        null => [],
        string or JsonNode => [(path, whole)],
        IEnumerable items => items.Cast<object?>().SelectMany((item, place) => Of($"{path}[{place}]", item)),
        ValueType => [(path, whole)],
        _ => whole.GetType().GetProperties().Where(property => property.CanWrite)
            .SelectMany(property => Of($"{path}.{property.Name}", property.GetValue(whole))),
    };
}
