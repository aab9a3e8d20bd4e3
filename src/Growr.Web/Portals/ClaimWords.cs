using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>What a credential says, in words for its holder.</summary>
internal static class ClaimWords
{
    /// <summary>The claims that mean something to a person: no hashes, no DIDs, and no ages beside a birthday.
    /// </summary>
    public static IEnumerable<ClaimField> Readable(CredentialCategory category) => category.Fields.Where(claim =>
        category.FormatOf(claim.Name) is not ("digest" or "did")
        && !claim.Name.StartsWith("age_equal_or_over", StringComparison.Ordinal))
        .OrderBy(claim => Array.IndexOf(Leading, claim.Name) is >= 0 and var place ? place : Leading.Length);

    /// <summary>A credential of an unknown kind has none.</summary>
    public static IEnumerable<(string Label, string Value)> Of(Words T, string type, JsonObject claims) =>
        from category in CredentialCategory.All
        where category.Vct == type
        from claim in Readable(category)
        let value = claim.Name.Split('.').Aggregate((JsonNode?)claims, (owner, name) => (owner as JsonObject)?[name])
        where value is not null
        let format = category.FormatOf(claim.Name)
        let amount = format == "money" ? AmountOf(value, claims["currency"]) : null
        select (T.Name(claim.Name), amount is null ? TextOf(T, claim, format, value) : T.Number(amount));

    private static Money? AmountOf(JsonNode value, JsonNode? code) =>
        Currency.TryParse($"{code}", out var currency) && Money.TryParse($"{value}", currency, out var amount)
            ? amount
            : null;

    private static string TextOf(Words T, ClaimField claim, string? format, JsonNode? value) => claim.Kind switch
    {
        _ when value is JsonArray items => string.Join(", ", items.Select(item => TextOf(T, claim, format, item))),
        ClaimKind.YesNo => $"{value}" == "true" ? T["Yes"] : T["No"],
        ClaimKind.Choice when claim.Choices.Contains($"{value}") => T.Name($"{value}"),
        ClaimKind.Date when DateOnly.TryParseExact($"{value}", "O", out var day) => T.Of(day),
        _ => format == "country" ? T.Country($"{value}") : $"{value}",
    };

    private static readonly string[] Leading =
    [
        "given_name", "family_name", "birthdate", "period_start", "period_end", "loans_total", "loans_repaid_on_time",
        "loans_repaid_late",
    ];
}
