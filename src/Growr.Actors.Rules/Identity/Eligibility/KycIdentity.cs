using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Projects;

namespace Growr.Actors.Identity.Eligibility;

/// <summary>What identity credentials are compared by, to find one person's several accounts.</summary>
public static class KycIdentity
{
    /// <summary>What a wallet must show. A number adds nothing, because a wallet can claim to have none.</summary>
    public static IReadOnlyList<ClaimPath> Claims { get; } =
        [ClaimPath.Of("given_name"), ClaimPath.Of("family_name"), ClaimPath.Of("birthdate")];

    /// <summary>The IDs under which a project asks for an identity credential, and for no other kind.</summary>
    public static IEnumerable<string> AskedIn(EligibilityCriteria criteria) => criteria.Credentials
        .Where(wanted => criteria.IsOfProject && wanted.Types.All(type => type == Type)).Select(wanted => wanted.Id);

    /// <summary>Empty if it is not an identity credential, or does not show enough.</summary>
    public static IReadOnlyList<IdentityKey> Of(PresentedCredential credential) =>
        credential.Type == Type ? Of(credential.ShownClaims()) : [];

    /// <summary>The keys in the claims of an identity credential.</summary>
    public static IReadOnlyList<IdentityKey> Of(JsonElement claims) => [.. OfNumber(claims), .. OfNames(claims)];

    /// <summary>The key of a borrower of whom only the account's name is known.</summary>
    public static IdentityKey OfAccount(string name) => new(IdentityKind.AccountName, $"words\0{Words(name)}");

    /// <summary>Whether two names have the same parts, apart from one that is left out or shortened.</summary>
    public static bool MayBeSameName(string one, string other)
    {
        var (first, second) = (PartsOf(one), PartsOf(other));
        var common = first.Intersect(second).Count();
        return (first.Except(second).ToList(), second.Except(first).ToList()) switch
        {
            ([], []) => common > 0,
            ([], [_]) or ([_], []) => common > 1,
            ([var a], [var b]) => common > 0
                && (a.StartsWith(b, StringComparison.Ordinal) || b.StartsWith(a, StringComparison.Ordinal)),
            _ => false,
        };

        static string[] PartsOf(string name) =>
            Words(name.Replace('.', ' ')).Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    private static IEnumerable<IdentityKey> OfNumber(JsonElement claims)
    {
        if (claims.Text("national_id_digest") is not { } digest)
            yield break;
        yield return new(IdentityKind.Document, $"id\0{claims.Text("national_id_type")}\0{digest}");
        yield return new(IdentityKind.Likeness, $"number\0{digest}");
    }

    private static IEnumerable<IdentityKey> OfNames(JsonElement claims)
    {
        if (claims.Text("given_name") is not { } given || claims.Text("family_name") is not { } family
            || claims.Text("birthdate") is not { } birthdate)
            yield break;
        // Releases up to 1.4.0 have noted this form, with accents composed or not.
        var typed = $"name\0{Plain(given)}\0{Plain(family)}\0{birthdate}";
        foreach (var form in new[] { TypedText.Composed(typed), TypedText.Decomposed(typed) }.Distinct())
            yield return new(IdentityKind.Likeness, form);
        var words = Words($"{given} {family}");
        yield return new(IdentityKind.Likeness, $"person\0{words}\0{birthdate}");
        yield return OfAccount($"{given} {family}") with { Kind = IdentityKind.ProvenName };
        foreach (var shorter in WithoutOnePart(words.Split(' ')))
            yield return new(IdentityKind.ShortName, $"person\0{shorter}\0{birthdate}");
    }

    // One part alone is too common to point to a person.
    private static IEnumerable<string> WithoutOnePart(string[] parts) => parts.Length < 3
        ? []
        : Enumerable.Range(0, parts.Length).Select(left => string.Join(' ', parts.Where((_, at) => at != left)));

    private static string Plain(string name) =>
        string.Join(' ', name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)).ToUpperInvariant();

    // The same name in any order, and without accents, apostrophes and hyphens.
    private static string Words(string name)
    {
        var letters = TypedText.Decomposed(Plain(name.Replace('-', ' ')))
            .Where(sign => char.IsLetterOrDigit(sign) || sign == ' ');
        return string.Join(' ', string.Concat(letters).Split(' ').Order(StringComparer.Ordinal));
    }

    private static readonly string Type = CredentialCategory.VctOf("kyc");
}
