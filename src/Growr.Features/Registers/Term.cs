using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Registers;

/// <summary>Up to <see cref="Digits"/>, a term is found by each of its beginnings; after it, only whole.</summary>
internal enum TermKind : byte { NamePart, InName, Digits, Contact, Number, PhoneHash, Card }

/// <summary>A text by which a person is found. It is never stored plain.</summary>
internal readonly record struct Term(TermKind Kind, string Text)
{
    /// <summary>Of fewer digits almost everybody has some.</summary>
    public const int DigitsMin = 3;

    /// <summary>All members without a phone have it.</summary>
    public static Term Card => new(TermKind.Card, $"{CardNumber.Letter}");

    public static Term OfContact(string contact) => new(TermKind.Contact, contact.ToUpperInvariant());

    public static IEnumerable<Term> AllOf(PersonEntry person)
    {
        var (name, digits, parts) = (person.Sought, person.Digits, SearchText.PartsOf(person.Name).ToList());
        for (var at = 0; at < name.Length; at++)
            if (!char.IsWhiteSpace(name[at]))
                yield return new(parts.Contains(at) ? TermKind.NamePart : TermKind.InName, name[at..]);
        for (var at = 0; at + DigitsMin <= digits.Length; at++)
            yield return new(TermKind.Digits, digits[at..]);
        if (digits.Length > 0)
            yield return new(TermKind.PhoneHash, Convert.ToHexString(SHA256.HashData(Encoding.ASCII.GetBytes(digits))));
        if (person.Contact.Length > 0)
            yield return OfContact(person.Contact);
        if (person.HasCard)
            yield return Card;
        if (person.Number is { } number)
            yield return new(TermKind.Number, number);
    }

    public override string ToString() => $"{Kind}";
}
