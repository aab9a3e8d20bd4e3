namespace Growr.Features.Accounts;

/// <summary>
/// The doubts about rows of a list that its sender has settled. A doubt's key is made of what it is about, so an answer
/// holds for the same doubt in any line or list, and for no other.
/// </summary>
internal sealed class Confirmations(IEnumerable<string> keys)
{
    private readonly HashSet<string> _keys = [.. keys];

    public static Confirmations None { get; } = new([]);

    /// <summary>The key that confirms a doubt; null if the sender has given it.</summary>
    public string? Missing(string subject, string value)
    {
        var key = Convert.ToHexStringLower(ShortHashes.Sha256($"{subject}\0{value}"), 0, KeyBytes);
        return _keys.Contains(key) ? null : key;
    }

    private const int KeyBytes = 8;
}
