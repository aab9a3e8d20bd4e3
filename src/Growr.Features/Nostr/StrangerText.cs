using Growr.Actors.Books;

namespace Growr.Features.Nostr;

/// <summary>Prepares replies and comments for showing.</summary>
internal static class StrangerText
{
    /// <summary>Names stay: hiding those of members would let anybody find out who is one.</summary>
    public static string Shown(string text) =>
        PrivacyFilter.Clean(Printable(text.Length > CharsMax ? $"{text[..CharsMax]}…" : text));

    /// <summary>Without half characters, and without control characters other than line breaks.</summary>
    public static string Printable(string text) => string.Join('\n',
        string.Concat(text.EnumerateRunes()).ReplaceLineEndings("\n").Split('\n').Select(TypedText.OneLine)).Trim();

    private const int CharsMax = 500;
}
