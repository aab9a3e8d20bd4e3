using Growr.Actors.Statements;
using static Growr.Actors.Tests.Statements.StatementExamples;
using static Growr.Actors.Tests.Statements.WrittenWorkbook;

namespace Growr.Actors.Tests.Statements;

/// <summary>The work for a sheet grows with its values, however far its formatted cells reach.</summary>
public sealed class SheetExtentTests
{
    private static readonly ListForm Form = new([new("name", ListValue.Text, "name")], [["name"]], "Name", RowsMax: 5);

    [Theory]
    [InlineData("<row r=\"199999\"><c r=\"XFD199999\" s=\"1\"/></row>")]
    [InlineData("<row r=\"1048576\"><c r=\"XFD1048576\" s=\"1\"/></row>")]
    [InlineData("<row r=\"199999\"><c r=\"XFD199999\"><v>1</v></c></row>")]
    [InlineData("<row r=\"1048576\" hidden=\"1\"/>")]
    public void Nothing_beyond_the_last_value_is_read(string far)
    {
        using var book = Book(far);
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Equal("Amina", ListFile.Read(book, Form, Hints).Rows.Single()["name"]);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 10_000_000);
    }

    [Fact]
    public void A_value_far_below_is_read() => Assert.Equal(
        199_999, ListFile.Read(Book($"<row r=\"199999\">{Texts("Chebet")}</row>"), Form, Hints).Rows[1].Line);

    [Fact]
    public void A_value_far_below_in_a_sheet_that_is_formatted_to_its_edge_is_refused()
    {
        using var book = Book($"<row r=\"199999\">{Texts("Chebet")}<c r=\"XFD199999\" s=\"1\"/></row>");
        var refusal = Assert.Throws<StatementException>(() => ListFile.Read(book, Form, Hints));
        Assert.Contains("empty lines", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rows_in_the_wrong_order_are_all_read() => Assert.Equal(
        ["Amina", "Chebet", "Barasa"],
        ListFile.Read(Book($"<row r=\"4\">{Texts("Chebet")}</row><row r=\"3\">{Texts("Barasa")}</row>"), Form, Hints)
            .Rows.Select(row => row["name"]));

    private static MemoryStream Book(string below) =>
        StatementFileTests.Workbook($"<row>{Texts("Name")}</row><row>{Texts("Amina")}</row>{below}");
}
