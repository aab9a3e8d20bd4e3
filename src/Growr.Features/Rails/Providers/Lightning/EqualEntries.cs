namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>
/// Entries without a hash can be equal in everything, and each is a payment of its own. They cannot be counted across
/// the pages of a list that moves, so a second in which a page ends is read on its own.
/// </summary>
internal static class EqualEntries
{
    /// <summary>Numbers equal entries of one reading from 0.</summary>
    public static IEnumerable<(WalletEntry Entry, int Number)> Numbered(IEnumerable<WalletEntry> entries) =>
        entries.GroupBy(one => (one.Id, one.IsSettled)).SelectMany(same => same.Select((one, number) => (one, number)));

    /// <summary>The second whose entries without a hash may have begun on the page before; null for none.</summary>
    public static DateTimeOffset? CutSecond(WalletPass pass, List<WalletEntry> page) =>
        page.Find(one => one.Id == pass.LastId) is { ListedAt: { } second } overlap
        && page.Exists(one => one != overlap && one.Hash is "" && one.ListedAt == second)
            ? second
            : null;

    /// <summary>All entries of a second; null unless two readings agree.</summary>
    public static async Task<List<WalletEntry>?> ReadAsync(
        DateTimeOffset second, int limit, Func<object, Task<List<WalletEntry>?>> list)
    {
        return await OnceAsync() is { } first && await OnceAsync() is { } again
            && first.Select(one => one.Id).SequenceEqual(again.Select(one => one.Id))
            ? first.FindAll(one => one.ListedAt == second)
            : null;

        async Task<List<WalletEntry>?> OnceAsync()
        {
            var (read, at) = (new List<WalletEntry>(), second.ToUnixTimeSeconds());
            while (read.Count < EntriesMax
                && await list(new { from = at - 1, until = at + 1, offset = read.Count, limit }) is { } page)
            {
                if (page is []) return read;
                read.AddRange(page);
            }
            return null;
        }
    }

    private const int EntriesMax = 1000;
}
