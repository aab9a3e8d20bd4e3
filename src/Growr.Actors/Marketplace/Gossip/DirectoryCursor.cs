using System.Globalization;

namespace Growr.Actors.Marketplace.Gossip;

/// <summary>A place in a node's directory, which lists manifests in the order of storing.</summary>
/// <param name="Epoch">Random. A new one sends all readers back to the beginning.</param>
/// <param name="Number">The number of the last entry that was read.</param>
public readonly record struct DirectoryCursor(string Epoch, long Number)
{
    public const int CharsMax = 128;

    /// <summary>
    /// The number after which a reader goes on, in a directory that ends at this cursor. An unknown cursor, or one
    /// beyond the end, starts from the beginning: otherwise the reader of a restored node would wait for ever.
    /// </summary>
    public long Resume(string? cursor) =>
        cursor?.Split(':') is [var epoch, var text] && epoch == Epoch
        && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= Number
            ? number
            : 0;

    public static string EpochOf(string cursor) => cursor.Split(':')[0];

    public override string ToString() => $"{Epoch}:{Number}";
}
