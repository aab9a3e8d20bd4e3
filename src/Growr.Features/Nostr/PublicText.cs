using System.Text.RegularExpressions;
using AnyAscii;
using Growr.Actors.Books;
using Growr.Features.Registers;

namespace Growr.Features.Nostr;

/// <summary>Looks for people in a text before it is signed, because nothing on Nostr can be taken back.</summary>
/// <param name="text">As typed.</param>
/// <param name="links">Addresses of pictures. They may have long numbers, but nothing of a member.</param>
internal sealed partial class PublicText(string text, string links = "")
{
    /// <param name="members">Everybody of the organization.</param>
    /// <param name="namesNobody">An admin confirms that single words, such as Hope, are not meant as names.</param>
    /// <returns>Null if the text may be published.</returns>
    public async Task<Refusal?> RefusalAsync(IAsyncEnumerable<PersonEntry> members, bool namesNobody)
    {
        var plain = Readable(text).Transliterate();
        if (PrivacyFilter.Clean(plain) != plain || Numbers(plain).Exists(IsDialled)) return HasContact;
        var whole = Readable($"{text}\n{links}");
        var (names, numbers) = (new NameFinder(whole), Numbers(whole.Transliterate()));
        var (digits, words) = (string.Concat(numbers), new SortedSet<string>(StringComparer.Ordinal));
        await foreach (var member in members)
        {
            // The shortest national numbers have eight digits. Across words so few would match by chance.
            if (member.Digits is { Length: > 8 } phone && (digits.Contains(phone[^9..], StringComparison.Ordinal)
                || numbers.Exists(number => number.Contains(phone[^8..], StringComparison.Ordinal))))
                return HasContact;
            var parts = NameFinder.PartsOf(member.Name);
            if (names.HasTwoOf(parts))
                return new(Codes.Validation, $"This text names the member {member.Name}. Take the name out.");
            words.UnionWith(parts.Where(names.HasWord));
        }
        var found = string.Join(", ", words);
        return namesNobody || words.Count == 0 ? null : new(Codes.Validation,
            $"These words are also names of members: {found}. Take them out, or confirm that they mean no member.");
    }

    private static string Readable(string typed) =>
        TypedText.WithPlainDigits(TypedText.Visible(Uri.UnescapeDataString(typed).ReplaceLineEndings(" ")));

    /// <summary>The runs of digits, whatever signs are between them. Digits may be spelled out.</summary>
    private static List<string> Numbers(string plain)
    {
        var marked = Letters().Replace(plain.ToLowerInvariant(), word =>
            Array.IndexOf(DigitWords, word.Value) is >= 0 and var place ? $"{place % 10}"
            : word.Value.All(letter => letter == 'o') ? new string('0', word.Length)
            : "x");
        return [.. marked.Split('x').Select(run => string.Concat(run.Where(c => char.IsAsciiDigit(c) || c == '+')))
            .Where(run => run.Length > 0)];
    }

    private static bool IsDialled(string number) => number is ['0' or '+', ..] and { Length: >= 10 };

    private static Refusal HasContact => new(Codes.Validation, "This text seems to contain a phone number, an e-mail "
        + "address or an ID. Take it out. Write amounts like 1,500,000 and days like 5 March.");

    [GeneratedRegex("[a-z]+")]
    private static partial Regex Letters();

    private static readonly string[] DigitWords = ("zero one two three four five six seven eight nine "
        + "cero uno dos tres cuatro cinco seis siete ocho nueve zero un deux trois quatre cinq six sept huit neuf "
        + "sifuri moja mbili tatu nne tano sita saba nane tisa").Split(' ');
}
