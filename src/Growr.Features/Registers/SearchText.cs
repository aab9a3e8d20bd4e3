namespace Growr.Features.Registers;

/// <summary>
/// What somebody typed to find a person or a payment. Every word must fit: the beginning of a part of the name, some
/// digits of the phone number, an amount, or a reference. A text of digits alone, as phone numbers and amounts are
/// written with spaces, is one word. For one search, not for many threads.
/// </summary>
internal sealed class SearchText
{
    private readonly List<Word> _words;

    private SearchText(IEnumerable<string> words) => _words = [.. words.Select(Word.Of)];

    /// <returns>Null for a text that says nothing.</returns>
    public static SearchText? Of(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return null;
        var typed = CardNumber.Read(text) ?? TypedText.WithPlainDigits(TypedText.Visible(text));
        var isNumber =
            typed.Any(char.IsAsciiDigit)
            && typed.All(c =>
                char.IsAsciiDigit(c) || char.IsWhiteSpace(c) || NumberMarks.Contains(c, StringComparison.Ordinal)
            );
        return new SearchText(
            isNumber
                ? [string.Concat(typed.Where(c => !char.IsWhiteSpace(c)))]
                : typed.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );
    }

    /// <summary>
    /// Whether every word fits the person, one of the amounts, or one of the references, which are keys or in <see
    /// cref="Reference.Canonical"/> form.
    /// </summary>
    public bool Fits(PersonEntry? person, ReadOnlySpan<Money> amounts, params ReadOnlySpan<string?> references)
    {
        foreach (var word in _words)
            if (
                !(person is not null && word.FitsPerson(person))
                && !word.FitsAmount(amounts)
                && !word.FitsReference(references)
            )
                return false;
        return true;
    }

    /// <summary>Where to look for what can fit each word. A text of invisible characters has none.</summary>
    public IReadOnlyList<Clue> Clues => _words.ConvertAll(word => word.Clue);

    /// <summary>A name without accents, capitals and punctuation, so that it is found however it is typed.</summary>
    public static string Folded(string text) =>
        string.Concat(TypedText.WithoutAccents(text).ToLowerInvariant().Where(c => !IsMark(c)));

    /// <summary>Where the parts of a name begin in its <see cref="Folded"/> form: also behind a dash.</summary>
    public static IEnumerable<int> PartsOf(string name)
    {
        var (at, isBeginning) = (0, true);
        foreach (var c in TypedText.WithoutAccents(name))
        {
            if (!IsMark(c) && isBeginning)
                yield return at;
            (at, isBeginning) = (IsMark(c) ? at : at + 1, IsMark(c) || !char.IsLetterOrDigit(c));
        }
    }

    // Keyboards also write an apostrophe as an accent, or as a letter.
    private static bool IsMark(char c) => char.IsPunctuation(c) || c is '`' or '´' or 'ʼ' or 'ʻ';

    private const string NumberMarks = "+-().,";

    private sealed record Word(string Typed, string Folded, string Digits, string Reference)
    {
        private readonly Dictionary<Currency, Money?> _amounts = [];

        public static Word Of(string typed)
        {
            var digits = typed.All(c => char.IsAsciiDigit(c) || NumberMarks.Contains(c, StringComparison.Ordinal))
                ? string.Concat(typed.Where(char.IsAsciiDigit))
                : "";
            return new Word(typed, SearchText.Folded(typed), digits, Actors.Common.Reference.Canonical(typed));
        }

        public Clue Clue => new(
            [
                new(TermKind.NamePart, Folded), Term.OfContact(Typed),
                // A number that has the digits with their leading zeros also has them without.
                .. ((string[])[Digits.TrimStart('0'), Digits]).Where(digits => digits.Length >= Term.DigitsMin).Take(1)
                    .Select(digits => new Term(TermKind.Digits, digits)),
            ],
            Array.FindAll([Typed.ToUpperInvariant(), Reference], Ids.IsValid), Reference, In)
        {
            ShortKey = ShortKey,
        };

        private string? ShortKey { get; } = ShortNumber.KeyStartOf(Reference);

        // Within a country numbers begin with a zero that they lack behind its code; 00 stands for the plus.
        public bool FitsPerson(PersonEntry person) =>
            BeginsPart(person)
            || IsIn(person.Digits, Digits)
            || IsIn(person.Digits, Digits.TrimStart('0'))
            || (person.Digits.Length == 0 && Typed.Equals(person.Contact, StringComparison.OrdinalIgnoreCase));

        private static bool IsIn(string phone, string digits) =>
            digits.Length >= Term.DigitsMin && phone.Contains(digits, StringComparison.Ordinal);

        public bool FitsAmount(ReadOnlySpan<Money> amounts)
        {
            foreach (var amount in amounts)
                if (In(amount.Currency) == amount)
                    return true;
            return false;
        }

        public bool FitsReference(ReadOnlySpan<string?> references)
        {
            foreach (var reference in references)
                if (
                    reference?.Length > 0
                    && (reference == Reference || Typed.Equals(reference, StringComparison.OrdinalIgnoreCase)
                        || (ShortKey is { } start && reference.StartsWith(start, StringComparison.OrdinalIgnoreCase)))
                )
                    return true;
            return false;
        }

        // What is typed means another amount in each currency, but the same for all on a list.
        private Money? In(Currency currency)
        {
            if (!_amounts.TryGetValue(currency, out var amount))
                _amounts[currency] = amount =
                    char.IsAsciiDigit(Typed[0]) && TypedAmount.TryRead(Typed, currency, out var read, out _)
                        ? read
                        : null;
            return amount;
        }

        private bool BeginsPart(PersonEntry person) =>
            Folded.Length > 0 && person.Sought.Contains(Folded, StringComparison.Ordinal)
            && PartsOf(person.Name).Any(at => person.Sought.AsSpan(at).StartsWith(Folded));
    }
}
