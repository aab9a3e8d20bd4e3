using Growr.Actors.Identity.Schemas;
using Growr.Actors.Statements;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Office;

/// <summary>A spreadsheet of credentials: a column for the phone number, and one for each claim.</summary>
internal static class ClaimsList
{
    public const string Phone = "borrower's phone";

    /// <summary>A claim is found by its label in any language, or by its name in the API.</summary>
    public static ListForm FormOf(CredentialCategory category, IEnumerable<string> example) => new(
        [
            .. category.Fields.Select(claim => new ListColumn(
                claim.Name, claim.Kind == ClaimKind.Date ? ListValue.Day : ListValue.Text,
                Headings(Words.KeyOf(claim.Name), words => words.Name(claim.Name)))),
            new(Phone, ListValue.Text, $"={Phone}, {Headings("Phone", words => words["Phone number"])}"),
        ],
        [[Phone]],
        string.Join(", ", example),
        RowsMax: 500);

    public static IEnumerable<(string Heading, string Text)> MeaningsOf(CredentialCategory category, Words words) =>
        category.Fields.Select(claim => (claim.Name, words.Name(claim.Name))).Prepend((Phone, words["Phone number"]));

    /// <summary>A row as if it had been typed into the form.</summary>
    /// <exception cref="StatementException">A date can mean two days.</exception>
    public static Dictionary<string, string> Typed(ListRow row, CredentialCategory category) =>
        category.Fields.ToDictionary(claim => claim.Name, claim =>
            claim.Kind == ClaimKind.Date && row.TryDay(claim.Name, out var day) ? $"{day:O}" : row[claim.Name]);

    private static string Headings(string name, Func<Words, string> label) =>
        string.Join(", ", Words.All.Select(label).Append(name).Select(one => $"={one.Replace(',', ' ')}"));
}
