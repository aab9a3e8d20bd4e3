using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Statements;
using Growr.Features.Core.Wording;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Growr.Web.Portals.Office;

/// <summary>Turns the fields of a credential's form into claims, which its schema then checks.</summary>
internal static class ClaimsForm
{
    public static JsonObject Read(SentForm form, CredentialCategory category)
    {
        var claims = new JsonObject();
        foreach (var field in category.Fields.Where(one => one.IsRequired || form.Optional(one.Name) is not null))
        {
            var (path, text, owner) = (field.Name.Split('.'), form.Text(field.Name), claims);
            foreach (var part in path[..^1])
                owner = (owner[part] ??= new JsonObject()).AsObject();
            owner[path[^1]] = field.IsList
                ? new JsonArray([.. text.Split(',', Trimmed).Select(one => ValueOf(field, one))])
                : ValueOf(field, text);
        }
        return claims;
    }

    /// <summary>A list has the column Phone, and one for each claim under its name in the API.</summary>
    public static ListForm ListOf(CredentialCategory category) => new(
        [
            .. category.Fields.Select(field => new ListColumn(
                field.Name, field.Kind == ClaimKind.Date ? ListValue.Day : ListValue.Text,
                $"={field.Name.Replace('_', ' ').Replace('.', ' ')}")),
            new(Phone, ListValue.Text, "=phone"),
        ],
        [[Phone]],
        string.Join(", ", category.Fields.Where(field => field.IsRequired).Select(field => field.Name)
            .Prepend("Phone")),
        RowsMax: 500);

    /// <summary>A row as if it had been typed into the form.</summary>
    public static SentForm FormOf(ListRow row, CredentialCategory category, Words words) => new(
        new FormCollection(category.Fields.ToDictionary(field => field.Name, field => new StringValues(field.Kind switch
        {
            ClaimKind.Date when row[field.Name].Length > 0 && row.TryDay(field.Name, out var day) => $"{day:O}",
            ClaimKind.YesNo => row[field.Name].ToLowerInvariant(),
            _ => row[field.Name],
        }))),
        words);

    public const string Phone = "borrower's phone";

    private static JsonNode ValueOf(ClaimField field, string text) => field.Kind switch
    {
        ClaimKind.YesNo when text is "true" or "yes" or "false" or "no" => text is "true" or "yes",
        ClaimKind.Number when long.TryParse(text, out var whole) => whole,
        _ => text,
    };

    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
}
