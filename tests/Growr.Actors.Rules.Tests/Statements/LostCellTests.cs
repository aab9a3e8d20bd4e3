using Growr.Actors.Statements;
using static Growr.Actors.Tests.Statements.StatementExamples;

namespace Growr.Actors.Tests.Statements;

/// <summary>A cell whose value is lost or unknown never counts as an empty one.</summary>
public sealed class LostCellTests
{
    private static readonly ListForm Form = new(
        [new("name", ListValue.Text, "name"), new("owed", ListValue.Amount, "balance")],
        [["name"]],
        "Name",
        RowsMax: 5);

    [Theory]
    [InlineData("<c t=\"e\"><v>#REF!</v></c>", "#REF!")]
    [InlineData("<c r=\"B2\" t=\"e\"><f>1/0</f><v>#DIV/0!</v></c>", "#DIV/0!")]
    [InlineData("<c t=\"e\"><v>#GETTING_DATA</v></c>", "#ERROR!")]
    [InlineData("<c><f>2000+410</f></c>", "#FORMULA!")]
    [InlineData("<c><f>2000+410</f><v/></c>", "#FORMULA!")]
    [InlineData("<c t=\"inlineStr\"><is><t>#¡VALOR!</t></is></c>", "#¡VALOR!")]
    public void A_lost_value_in_a_used_column_is_the_problem_of_its_row(string cell, string shown) =>
        Assert.StartsWith(
            $"The value \"{shown}\" under \"Balance\"", List(cell).Rows.Single().Problem, StringComparison.Ordinal);

    [Theory]
    [InlineData("<c><f>2000+410</f><v>2410</v></c>", "2410")]
    [InlineData("<c t=\"str\"><f>T(1)</f><v></v></c>", "")]
    [InlineData("<c/>", "")]
    public void A_saved_result_counts_even_if_it_is_empty(string cell, string value)
    {
        var row = List(cell).Rows.Single();
        Assert.Equal(value, row["owed"]);
        Assert.Null(row.Problem);
    }

    [Fact]
    public void A_lost_value_in_an_unused_column_is_asked_about()
    {
        var list = List("<c><v>5</v></c><c t=\"e\"><v>#N/A</v></c>");
        Assert.Null(list.Rows.Single().Problem);
        Assert.Equal("Levy", Assert.Single(list.Questions).Heading);
    }

    [Fact]
    public void A_line_of_a_statement_with_an_error_is_listed_as_skipped()
    {
        using var book = StatementFileTests.Workbook(
            $"<row>{Texts("Date", "Reference", "Debit", "Credit", "Balance")}</row><row>{Texts("2026-01-15", "A-1")}"
            + "<c r=\"D2\" t=\"e\"><v>#DIV/0!</v></c><c r=\"E2\"><v>2120</v></c></row>");
        Assert.Equal("#DIV/0!", Assert.Single(StatementFile.Read(book, Hints).Skipped).Value);
    }

    [Theory]
    [InlineData(",n/a")]
    [InlineData("0.00,n/a")]
    [InlineData("n/a,-")]
    public void An_amount_that_is_not_available_is_nothing_only_beside_another_one(string amounts)
    {
        var statement = Read(
            "Date,Reference,Debit,Credit,Balance\n2026-01-14,Opening balance,n/a,n/a,0\n"
            + $"2026-01-15,A-1,n/a,50,50\n2026-01-16,A-2,20,-,30\n2026-01-17,A-3,{amounts},2150\n");
        Assert.Equal(["+50.00 KES 2026-01-15 A-1", "-20.00 KES 2026-01-16 A-2"], Told(statement));
        var skipped = Assert.Single(statement.Skipped);
        Assert.Equal((5, "n/a", SkippedBecause.Unreadable), (skipped.Line, skipped.Value, skipped.Because));
    }

    [Fact]
    public void An_error_in_place_of_the_direction_is_no_credit() =>
        Assert.Single(Read("Date,Reference,Amount,Type\n2026-01-15,A-1,50,#REF!\n").Skipped);

    [Fact]
    public void The_errors_of_an_old_workbook_are_found_in_their_sheets()
    {
        const string sheet = "0908100000061000";
        const string reference = "05020800020007000F001701";
        const string truth = "05020800020008000F000000";
        const string division = "06001B00000103000F00020007000000FFFF";
        using var file = new MemoryStream(Convert.FromHexString(sheet + reference + truth + sheet + division));
        var sheets = XlsLostCells.In(file);
        Assert.Equal(
            ("#REF!", "", "", "#DIV/0!"),
            (sheets[0].At(3, 7), sheets[0].At(3, 8), sheets[1].At(3, 7), sheets[1].At(257, 3)));
    }

    private static ListFile List(string cells)
    {
        using var book = StatementFileTests.Workbook(
            $"<row>{Texts("Notes")}</row>",
            $"<row>{Texts("Name", "Balance", "Levy")}</row><row>{Texts("Amina")}{cells}</row>");
        return ListFile.Read(book, Form, Hints);
    }

    private static string Texts(params string[] texts) =>
        string.Concat(texts.Select(text => $"<c t=\"inlineStr\"><is><t>{text}</t></is></c>"));
}
