using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;
using Growr.Features.Accounts;
using Growr.Features.Core.Wording;
using Growr.Features.Credentials;

namespace Growr.Web.Portals.Office;

/// <summary>
/// Turns what people type, in a form or a spreadsheet, into the claims of a credential. Its schema decides what is
/// wrong; this says it in words, for each field.
/// </summary>
internal sealed class ClaimsForm(Visit visit, CredentialCategory category)
{
    public CredentialCategory Category => category;

    /// <summary>Those that a person fills in, the needed ones first.</summary>
    public IEnumerable<ClaimField> Asked => category.Fields
        .Where(claim => claim.Name is not ("organization_did" or "organization_name") && AgeOf(claim) is null)
        .OrderBy(claim => Array.IndexOf(Leading, claim.Name) is >= 0 and var place ? place : Leading.Length)
        .ThenBy(claim => !claim.IsRequired);

    private Words T => visit.Words;

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static ClaimsForm Of(Visit visit, string name) => new(
        visit,
        CredentialCategory.Named(name) ?? throw RefusedError.NotFound(visit.Words["There is no such credential."]));

    public static bool IsUsual(ClaimField claim) => claim.IsRequired || Leading.Contains(claim.Name);

    /// <summary>What counts where nothing is typed.</summary>
    public string? Known(ClaimField claim) => claim.Name switch
    {
        "organization_did" => visit.Organization!.Did,
        "organization_name" => visit.Organization!.Name,
        "currency" => visit.Organization!.Currency.Code,
        "checked_at" => $"{visit.Today:O}",
        _ => null,
    };

    /// <param name="typed">Gives the text of a field by its name.</param>
    /// <param name="borrower">Whose credential it is.</param>
    /// <param name="faults">Gets each field that is wrong, with what to do.</param>
    public NewCredential Read(Func<string, string> typed, ActorId borrower, List<(string Field, string Text)> faults)
    {
        var (claims, number) = (new JsonObject(), (string?)null);
        var currency = Currency.TryParse(typed("currency").Trim().ToUpperInvariant(), out var named)
            ? named
            : visit.Organization!.Currency;
        foreach (var claim in category.Fields)
        {
            if ((typed(claim.Name).Trim() is { Length: > 0 } given ? given : Implied(claim, typed)) is not { } text)
                continue;
            // A program that has made the hash itself can still send it.
            if (category.FormatOf(claim.Name) == "digest" && text.Length != DigestLength
                && text.Any(char.IsLetterOrDigit))
                number = text;
            else
                Put(claims, claim.Name.Split('.'), claim.IsList
                    ? new JsonArray([.. text.Split(',', Trimmed).Select(one => ValueOf(claim, one, currency))])
                    : ValueOf(claim, text, currency));
        }
        var wrong = category.FaultsOfComplete(JsonSerializer.SerializeToElement(claims));
        faults.AddRange(category.Fields.Where(claim => wrong.Contains(claim.Name)).Select(claim =>
            (claim.Name, typed(claim.Name).Trim().Length == 0 ? T["This is needed."] : AdviceFor(claim))));
        return new() { Category = category.Name, Claims = claims, BorrowerId = borrower, DocumentNumber = number };
    }

    public string AdviceFor(ClaimField claim) => (category.FormatOf(claim.Name) ?? claim.Name, claim.Kind) switch
    {
        (_, ClaimKind.Date) => T["Write the date like 2026-12-31."],
        (_, ClaimKind.YesNo) => T["One of these: {0}.", $"{T["Yes"]}, {T["No"]}"],
        (_, ClaimKind.Choice) => T["One of these: {0}.", string.Join(", ", claim.Choices.Select(T.Name))],
        ("strength", _) => T["Write a number from 1 to 5."],
        ("peak_months", _) => T["Write each month once, as a number from 1 to 12."],
        (_, ClaimKind.Number) => T["Write a whole number, such as 6."],
        ("country", _) => T["Write the name of a country, such as {0}.", T.Country(visit.Organization!.Country)],
        ("cur", _) => T["Write the letters of a currency, such as {0}.", visit.Organization!.Currency],
        ("money", _) => T["Write an amount, such as 1500."],
        ("ratio", _) => T["Write a number, such as 0.75."],
        ("digest", _) => T["Write the number as the document has it."],
        ("did", _) => T["Copy the whole DID, as its owner gave it to you."],
        ("sector", _) => T["Write its ISIC letter, such as A for farming or G for trade."],
        _ => T["Keep it short."],
    };

    private string? Implied(ClaimField claim, Func<string, string> typed) => claim.Name switch
    {
        "organization_name" when typed("organization_did").Length > 0 => null,
        _ when AgeOf(claim) is { } age && DateOnly.TryParseExact(typed("birthdate"), "O", out var born) =>
            born <= visit.Today.AddYears(-age) ? "true" : "false",
        _ => Known(claim),
    };

    private JsonNode ValueOf(ClaimField claim, string text, Currency currency) =>
        (category.FormatOf(claim.Name), claim.Kind) switch
        {
            (_, ClaimKind.YesNo) when Means(text, "true", words => words["Yes"]) => true,
            (_, ClaimKind.YesNo) when Means(text, "false", words => words["No"]) => false,
            (_, ClaimKind.Number) when long.TryParse(text, CultureInfo.InvariantCulture, out var whole) => whole,
            (_, ClaimKind.Choice) => claim.Choices.FirstOrDefault(one => Means(text, one, by => by.Name(one))) ?? text,
            ("country", _) => Countries.Value[Plain(text)].Distinct().ToList() is [var only] ? only : "",
            ("cur", _) => text.ToUpperInvariant(),
            ("money", _) when TypedAmount.TryRead(text.TrimStart('-'), currency, out var amount, out _) =>
                (text[0] == '-' ? -amount : amount).ToDecimalString(),
            // The schema would take "1.500" for one and a half.
            ("money", _) => "",
            _ => (JsonNode)text,
        };

    private static void Put(JsonObject claims, string[] path, JsonNode value) =>
        path[..^1].Aggregate(claims, (owner, part) => (owner[part] ??= new JsonObject()).AsObject())[path[^1]] = value;

    private static bool Means(string text, string code, Func<Words, string> word) =>
        Words.All.Select(word).Append(code).Select(Plain).Contains(Plain(text));

    private static string Plain(string text) => string.Concat(MemberImports.Words(text));

    private static int? AgeOf(ClaimField claim) =>
        claim.Name.Split('.') is ["age_equal_or_over", var age] ? int.Parse(age, CultureInfo.InvariantCulture) : null;

    private static readonly Lazy<ILookup<string, string>> Countries = new(() => (
        from code in PhoneNumbers.LocaleData.Data.Keys
        from name in Words.All.Select(words => words.Country(code)).Append(code)
        select (Name: Plain(name), Code: code)).ToLookup(one => one.Name, one => one.Code));

    private static readonly string[] Leading =
        ["given_name", "family_name", "birthdate", "national_id_digest", "national_id_type"];

    private const int DigestLength = 43;
    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
}
