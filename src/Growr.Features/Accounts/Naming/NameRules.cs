namespace Growr.Features.Accounts.Naming;

/// <summary>What an organization's own names can look like.</summary>
internal static class NameRules
{
    /// <remarks>Source: Twilio's API reference for alphanumeric senders.</remarks>
    public static bool IsSmsSender(string name) => name.Length <= 11 && name.Any(char.IsAsciiLetter)
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is ' ' or '-' or '_' or '+' or '&');

    /// <summary>Mail programs show it in place of the address, so it must not look like one.</summary>
    public static bool IsMailName(string name) => name.Length <= 60 && name.Any(char.IsLetter)
        && !name.Any(letter => char.IsControl(letter) || letter is '@' or '<' or '>');

    /// <summary>The same for senders that differ only in case, spaces or punctuation.</summary>
    public static string? KeyOf(string? sender) =>
        sender is null ? null : string.Concat(sender.Where(char.IsLetterOrDigit)).ToUpperInvariant();

    /// <summary>A host name as it is stored; null for an IP address, a single word, and what is not a name.</summary>
    public static string? HostNameOf(string typed)
    {
        var name = typed.TrimEnd('.').ToLowerInvariant();
        var labels = name.Split('.');
        return name.Length <= 253 && labels.Length > 1 && labels.All(IsLabel) && char.IsAsciiLetter(labels[^1][0])
            ? name
            : null;
    }

    // ASP.NET decodes an international name, and members of a cluster could not pass it on in a header.
    private static bool IsLabel(string label) => label.Length is > 0 and <= 63 && label[0] != '-' && label[^1] != '-'
        && !label.StartsWith("xn--", StringComparison.Ordinal)
        && label.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');
}
