using System.Text.Json.Nodes;

namespace Growr.Actors.Books;

/// <summary>A share that lies between two whole percentages. Both are the same for a share that is known.</summary>
/// <param name="From">The least that it can be, in percent.</param>
/// <param name="To">The most that it can be, in percent.</param>
public sealed record Band(int From, int To)
{
    /// <summary>The coarse band of a share. Only nothing at all is 0 to 0.</summary>
    public static Band Around(long part, long whole)
    {
        if (part <= 0) return new(0, 0);
        var step = Edges[1..^1].Count(edge => (Int128)part * 100 >= (Int128)whole * edge);
        return new(Edges[step], Edges[step + 1]);
    }

    /// <summary>Reads a field of a row; null where it is missing.</summary>
    public static Band? Of(JsonNode? field) => field is null ? null
        : ((int?)field["from"], (int?)field["to"]) is ({ } from, { } to) ? new(from, to)
        : throw new FormatException("A band has two ends.");

    /// <summary>The highest of those that are known; null if none is.</summary>
    public static Band? Highest(IEnumerable<Band?> bands) => bands.OfType<Band>().MaxBy(one => (one.To, one.From));

    // Published rows depend on them, so they never change.
    private static readonly int[] Edges = [0, 10, 25, 50, 75, 100];
}
