using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Imports;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>
/// Workbooks that LibreOffice has saved, with a filter, a collapsed group, a hidden row and sheet, and formulas. Each
/// gives the same as the texts that LibreOffice shows for it. The script make.py beside them has made both.
/// </summary>
public sealed class LibreOfficeTests(ITestOutputHelper output)
{
    private static readonly StatementHints Hints = new(Currency.Parse("KES"), new DateOnly(2026, 12, 20));
    private static readonly string[] Endings = ["1900.xlsx", "1904.xlsx", "1900.xls", "1904.xls"];

    private static readonly Dictionary<string, ListForm> Forms = new()
    {
        ["members"] = MemberList.Form,
        ["loans"] = LoanList.Form,
        ["repayments"] = RepaymentList.Form,
        ["guarantors"] = GuarantorList.Form,
        ["collateral"] = ItemList.Form,
    };

    public static MatrixTheoryData<string, string> Lists => new(Forms.Keys, Endings);

    public static TheoryData<string> Statements => new(Endings);

    [Theory, MemberData(nameof(Lists))]
    public void A_list_gives_what_LibreOffice_shows(string name, string ending)
    {
        var form = Forms[name];
        var book = Saved($"{name}-{ending}");
        var shown = ListFile.Read(Saved($"{name}.csv"), form, Hints);

        var asked = Assert.Throws<StatementException>(() => ListFile.Read(book, form, Hints));
        var visible = ListFile.Read(book, form, Hints with { Hidden = new() { Rows = HiddenAnswer.LeaveOut } });
        var all = ListFile.Read(book, form, Hints with { Hidden = new() { Rows = HiddenAnswer.Include } });

        Assert.All(shown.Headings, heading => Assert.NotNull(heading.Contains));
        Assert.Equal(ValuesOf(shown, form), ValuesOf(visible, form));
        Assert.Contains("3 in all. The first is line 3.", asked.Message, StringComparison.Ordinal);
        Assert.Contains(visible.Notes, note => note.Contains("\"Last month\" is hidden", StringComparison.Ordinal));
        Assert.Equal([2, 3, 4, 5, 6], all.Rows.Select(row => row.Line));
        output.WriteLine(string.Join('\n', [.. ValuesOf(visible, form), .. visible.Notes]));
    }

    [Theory, MemberData(nameof(Statements))]
    public void A_filtered_statement_gives_all_rows_as_LibreOffice_shows_them(string ending)
    {
        var shown = StatementFile.Read(Saved("statement.csv"), Hints);

        var read = StatementFile.Read(Saved($"statement-{ending}"), Hints);

        Assert.Equal(5, shown.Entries.Length);
        Assert.Equal(shown.Entries.Select(ValuesOf), read.Entries.Select(ValuesOf));
        Assert.Equal(Assert.Single(shown.Balances), Assert.Single(read.Balances));
        Assert.Equal("Last month", Assert.Single(read.Skipped).Value);
        output.WriteLine(string.Join('\n', read.Entries.Select(ValuesOf)));
    }

    internal static MemoryStream Saved(string file) => new(File.ReadAllBytes(
        Path.Combine(Sources.Root, "tests", "Growr.Host.Tests", "Features", "Imports", "LibreOffice", file)));

    private static string ValuesOf(StatementEntry entry) =>
        $"{entry.On:O} {(entry.IsCredit ? "+" : "-")}{entry.Amount} {string.Join(',', entry.References)}";

    private static IEnumerable<string> ValuesOf(ListFile list, ListForm form) => list.Rows.Select(row =>
        string.Join(" | ", list.Headings.Select(heading => ValueOf(row, heading.Contains!, form))));

    private static string ValueOf(ListRow row, string column, ListForm form) =>
        form.Columns.FirstOrDefault(one => one.Name == column)?.Value switch
        {
            ListValue.Amount when row.TryAmount(column, out var amount) => $"{amount}",
            ListValue.Day or ListValue.PastDay when row.TryDay(column, out var day) => $"{day:O}",
            _ => row[column],
        };
}
