using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Growr.Node.Custody;

namespace Growr.Features.Backups;

/// <summary>
/// Newer keys open older backups until a data key is rotated or the recovery key is replaced. Either begins a new
/// series. Adding or deleting an organization does not.
/// </summary>
/// <param name="Rotated">The number of the oldest data key of each organization that has ever rotated one.</param>
internal sealed record KeySeries(ImmutableDictionary<string, int> Rotated)
{
    public static KeySeries First { get; } = new([]);

    /// <param name="dataKeys">The keys that a backup needs, as <c>organization/key</c>.</param>
    public KeySeries With(IEnumerable<string> dataKeys) => new(Rotated.SetItems(
        from key in dataKeys
        group KeyRing.NumberOf(key) by key[..key.LastIndexOf('/')] into numbers
        where numbers.Min() > 1
        select KeyValuePair.Create(numbers.Key, numbers.Min())));

    public string IdFor(string recipient)
    {
        var parts = Rotated.Select(one => $"{one.Key}/{one.Value}").Order(StringComparer.Ordinal).Prepend(recipient);
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', parts)));
        return Convert.ToHexStringLower(hash)[..BackupName.IdChars];
    }
}
