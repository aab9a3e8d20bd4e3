using Growr.Actors.Statements;
using static Growr.Actors.Statements.HiddenAnswer;
using static Growr.Actors.Tests.Statements.StatementExamples;
using static Growr.Actors.Tests.Statements.WrittenWorkbook;

namespace Growr.Actors.Tests.Statements;

/// <summary>What a workbook does not show counts only when its sender says so.</summary>
public sealed class HiddenPartTests
{
    private static readonly ListForm Form = new(
        [new("name", ListValue.Text, "name"), new("amount", ListValue.Amount, "amount")],
        [["name"]],
        "Name",
        RowsMax: 3);

    private static readonly string Shown =
        $"<row>{Texts("Name", "Amount")}</row>{Line("Amina", "1000")}{Line("Barasa", "800")}";

    [Theory]
    [InlineData("hidden")]
    [InlineData("veryHidden")]
    public void A_hidden_sheet_is_left_out_and_the_answer_says_so(string state)
    {
        var list = Read(StatementFileTests.Workbook(Shown, Shown).Hiding(state));
        Assert.Equal([(2, "1000"), (2, "800")], list.Rows.Select(row => (row.Sheet, row["amount"])));
        Assert.StartsWith("The sheet \"S0\" is hidden", Assert.Single(list.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_that_is_only_in_a_hidden_sheet_is_refused_for_that_reason() => Assert.StartsWith(
        "The sheet \"S0\" is hidden",
        Refusal(StatementFileTests.Workbook(Shown, "").Hiding("hidden")).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("hidden=\"1\"")]
    [InlineData("hidden=\"true\" outlineLevel=\"1\"")]
    [InlineData("ht=\"0\" customHeight=\"1\"")]
    public void A_hidden_row_is_asked_about(string hiding)
    {
        using var book = StatementFileTests.Workbook(Shown + Line("Chebet", "500", hiding));

        var asked = Refusal(book);
        var without = Read(book, new() { Rows = LeaveOut });
        var with = Read(book, new() { Rows = Include });

        Assert.Equal(("hiddenRows", 4, "Chebet 500"), (asked.Argument, asked.Question!.Line, asked.Question.Cell));
        Assert.Equal(("1000 800", "1000 800 500"), (Amounts(without), Amounts(with)));
        Assert.Equal("The hidden rows of the sheet \"S0\" are left out, 1 in all.", Assert.Single(without.Notes));
        Assert.Equal("The hidden rows of the sheet \"S0\" are included, 1 in all.", Assert.Single(with.Notes));
    }

    [Fact]
    public void A_list_that_is_filtered_down_to_the_limit_can_be_taken()
    {
        using var book = StatementFileTests.Workbook(
            Shown + Line("Chebet", "500", "hidden=\"1\"") + Line("Daudi", "700", "hidden=\"1\""));
        Assert.Contains("2 in all", Refusal(book).Message, StringComparison.Ordinal);
        Assert.Equal("1000 800", Amounts(Read(book, new() { Rows = LeaveOut })));
    }

    [Fact]
    public void A_visible_sheet_without_the_headings_is_named_unless_it_is_empty()
    {
        var other = Line("Prices", "5", "hidden=\"1\"");
        var rows = $"{Shown}<row hidden=\"1\"/>{Line("Chebet", "500", "hidden=\"false\" customHeight=\"1\"")}";
        var list = Read(StatementFileTests.Workbook(other, other, "<row/>", rows).Hiding("hidden"));
        Assert.Equal("1000 800 500", Amounts(list));
        Assert.StartsWith("The sheet \"S1\" lacks the list's", Assert.Single(list.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("width=\"9\" hidden=\"1\"")]
    [InlineData("width=\"9\" hidden=\"true\"")]
    [InlineData("width=\"0\"")]
    public void A_hidden_column_is_asked_about(string hiding)
    {
        using var book = StatementFileTests.Workbook(
                $"<row>{Texts("Name", "Amount", "Amount")}</row><row>{Texts("Amina", "1000", "700")}</row>")
            .With("xl/sheet0.xml", "<sheetData>", $"<cols><col min=\"2\" max=\"2\" {hiding}/></cols><sheetData>");

        var without = Read(book, new() { Columns = LeaveOut });
        var with = Read(book, new() { Columns = Include }, Hints with { Renamed = Hints.Renamed.Add("C", "") });

        Assert.Equal("hiddenColumns", Refusal(book).Argument);
        Assert.Equal(("700", "1000"), (Amounts(without), Amounts(with)));
        Assert.Equal("These hidden columns of the sheet \"S0\" are left out: B.", Assert.Single(without.Notes));
        Assert.Equal("The hidden column \"Amount\" of the sheet \"S0\" is included.", Assert.Single(with.Notes));
    }

    [Fact]
    public void A_calculated_amount_is_rounded_as_it_is_shown_and_the_answer_says_so()
    {
        var list = Read(StatementFileTests
            .Workbook($"{Shown}<row>{Texts("Chebet")}{Number("1083.3333333333333")}</row>").WithFormat("#,##0.00"));
        Assert.Equal("1000 800 1083.33", Amounts(list));
        Assert.Equal(
            "Values under \"Amount\" in the sheet \"S0\" are rounded, 1 in all. For example, line 4 stores "
                + "1083.333333, and is read as 1083.33.",
            Assert.Single(list.Notes));
    }

    [Theory]
    [InlineData("1083.5", "#,##0", "1084", "1083.5")]
    [InlineData("0.125", "0%", "13%", "12.5%")]
    public void Decimals_that_could_be_meant_are_asked_about(string stored, string format, string shown, string whole)
    {
        using var book = StatementFileTests
            .Workbook($"<row>{Texts("Name", "Amount")}</row><row>{Texts("Amina")}{Number(stored)}</row>")
            .WithFormat(format);

        var without = Read(book, new() { Decimals = LeaveOut });
        var with = Read(book, new() { Decimals = Include });

        Assert.StartsWith(
            $"Line 2 shows {shown} under \"Amount\", but stores {whole}.",
            Refusal(book).Message,
            StringComparison.Ordinal);
        Assert.Equal((shown, 1), (Amounts(without), without.Notes.Length));
        Assert.Equal((whole, 0), (Amounts(with), with.Notes.Length));
    }

    [Fact]
    public void A_statement_has_its_filtered_rows_and_names_its_hidden_sheet()
    {
        var sheet = $"<row>{Texts("Date", "Reference", "Amount")}</row><row>{Texts("2026-01-15", "A-1", "50")}</row>"
            + $"<row hidden=\"1\">{Texts("2026-01-16", "A-2", "-20")}</row>";

        var statement = StatementFile.Read(StatementFileTests.Workbook(sheet, sheet).Hiding("hidden"), Hints);

        Assert.Equal(["+50.00 KES 2026-01-15 A-1", "-20.00 KES 2026-01-16 A-2"], Told(statement));
        Assert.Contains("\"S0\" is a hidden sheet", Assert.Single(statement.Skipped).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_statement_names_a_further_sheet_without_headings()
    {
        var entry = $"<row>{Texts("2026-01-15", "A-1", "50")}</row>";
        using var book = StatementFileTests.Workbook(
            $"<row>{Texts("Date", "Reference", "Amount")}</row>{entry}", entry);
        Assert.Equal("S1", Assert.Single(StatementFile.Read(book, Hints).Skipped).Value);
    }

    private static string Line(string name, string amount, string attributes = "") =>
        $"<row {attributes}>{Texts(name)}<c><v>{amount}</v></c></row>";

    private static string Amounts(ListFile list) => string.Join(' ', list.Rows.Select(row => row["amount"]));

    private static StatementException Refusal(MemoryStream book) => Assert.Throws<StatementException>(() => Read(book));

    private static ListFile Read(MemoryStream book, HiddenAnswers answers = default, StatementHints? hints = null) =>
        ListFile.Read(book, Form, (hints ?? Hints) with { Hidden = answers });
}
