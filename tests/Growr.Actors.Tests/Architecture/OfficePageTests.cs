using System.Text.RegularExpressions;

namespace Growr.Actors.Tests.Architecture;

/// <summary>All of the office has one table and one page head.</summary>
public sealed class OfficePageTests
{
    private static readonly string Portals = Path.Combine(Repository.Root, "src", "Growr.Web", "Portals");

    private static readonly Dictionary<string, string> Sources = ((string[])["Office", "Settings", "Parts"])
        .SelectMany(folder => Directory.GetFiles(Path.Combine(Portals, folder), "*.razor", SearchOption.AllDirectories))
        .Append(Path.Combine(Portals, "Access", "Audit.razor"))
        .Where(path => Path.GetFileName(path) != "_Imports.razor")
        .ToDictionary(path => Path.GetFileNameWithoutExtension(path), File.ReadAllText);

    [Fact]
    public void Each_page_has_the_common_head_with_its_actions()
    {
        string[] heads = [.. With("<Title ").Except(With("@page ")).Append("Title")];
        Assert.Empty(With("@page ").Except(With($@"<({string.Join('|', heads)})\b")));
        Assert.Equal(["Title"], With("<h1"));
        Assert.Empty(With("(?m)^<div class=\"actions\">").Intersect(With("@page ")));
    }

    // Two are papers that a borrower keeps, and one is a form to fill in.
    [Fact]
    public void No_other_table_is_written_by_hand() =>
        Assert.Equal(["Cost", "Schedule", "SheetPage", "Table"], With("<table"));

    [Fact]
    public void No_list_of_records_stands_in_for_a_table()
    {
        // Sentences, steps, links, the facts of one thing, and a loan's payments and security in a narrow column.
        string[] others =
        [
            "AfterRestore", "CredentialsPage", "ImportPreview", "ImportTemplate", "Inbox", "IssueMany", "IssuedTo",
            "LoanPayments", "PaymentList", "RepaymentPreview", "RetainedPage", "SecuritySummary", "WalletPayoutPage",
        ];
        Assert.Equal(others, With("(?s)<ul class=\"rows(?:(?!</ul>).)*@foreach(?:(?!</ul>).)*<li"));
    }

    private static IEnumerable<string> With(string pattern) =>
        Sources.Where(one => Regex.IsMatch(one.Value, pattern)).Select(one => one.Key).Order(StringComparer.Ordinal);
}
