using System.Globalization;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Books;

/// <summary>
/// The rows of all books for some long journals of earlier releases. If a hash changes, every book that is written
/// again would fork.
/// </summary>
public sealed class PinnedBookTests
{
    [Theory, Slow]
    [InlineData("1.2.0", false, "cb501560931f943a1c0085f4e1b4c082")]
    [InlineData("1.4.0", true, "697890c2e19603bee708015074037c85")]
    public void The_same_events_give_the_same_rows(string release, bool withRisk, string pinned)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var hasRisk = false;
        foreach (var entries in JournalsOf(release))
            foreach (var row in AllBooks.Kinds.SelectMany(kind => entries.SelectMany(kind.Open().Project)))
            {
                hash.AppendData(Encoding.UTF8.GetBytes(row.Key));
                if (row.Value is { } value) hash.AppendData(CanonicalJson.Bytes(value));
                hasRisk |= row.Value?.ToJsonString().Contains("\"atRisk", StringComparison.Ordinal) == true;
            }
        Assert.Equal(withRisk, hasRisk);
        Assert.Equal(pinned, Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16));
    }

    private static IEnumerable<List<JournalEntry>> JournalsOf(string release)
    {
        using var file = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Golden", "books", $"{release}.tsv.gz"));
        using var text = new StreamReader(new GZipStream(file, CompressionMode.Decompress));
        return text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split('\t'))
            .GroupBy(columns => columns[0])
            .Select(Folded);
    }

    private static List<JournalEntry> Folded(IEnumerable<string[]> lines)
    {
        var fold = AllBooks.Fold();
        List<JournalEntry> entries = [];
        foreach (var columns in lines)
        {
            var offset = long.Parse(columns[1], CultureInfo.InvariantCulture);
            var entity = EntityId.Parse(columns[2]);
            var stored = (IDomainEvent)NodeTypes.All.Named(columns[3]).Read(Encoding.UTF8.GetBytes(columns[4]));
            entries.Add(fold.Next(entity, fold.SeqOf(entity) + 1, stored, offset)!);
        }
        return entries;
    }
}
