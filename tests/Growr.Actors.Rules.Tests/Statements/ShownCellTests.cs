using Growr.Actors.Statements;
using static Growr.Actors.Tests.Statements.StatementExamples;
using static Growr.Actors.Tests.Statements.WrittenWorkbook;

namespace Growr.Actors.Tests.Statements;

/// <summary>What a cell of a workbook is read as, with the formats that people use.</summary>
public sealed class ShownCellTests
{
    private const string Accounting = "_-* #,##0.00_-;\\-* #,##0.00_-;_-* \"-\"??_-;_-@_-";

    private static readonly ListForm Form = new(
        [new("name", ListValue.Text, "name"), new("value", ListValue.Text, "value")], [["name"]], "Name", RowsMax: 5);

    [Theory]
    [InlineData("7", "0\"%\"", "7%")]
    [InlineData("9", "0\\%", "9%")]
    [InlineData("18", "General\\%", "18%")]
    [InlineData("0.18", "0%", "18%")]
    [InlineData("0.07", "0.00%", "7.00%")]
    [InlineData("0.17307692307692307", "0.0%", "17.3%")]
    [InlineData("-0.05", "0%;[Red]0%", "-5%")]
    [InlineData("0.015", "0.0% \"per month\"", "1.5% per month")]
    public void Only_a_real_percent_sign_multiplies(string stored, string format, string read) =>
        Assert.Equal(read, Cell(stored, format));

    [Theory]
    [InlineData("1083.3333333333333", "#,##0.00", "1083.33")]
    [InlineData("833.33000000000175", "0.00", "833.33")]
    [InlineData("1083.3333333333333", "#,##0", "1083")]
    [InlineData("2.675", "0.00", "2.68")]
    [InlineData("1.125", "0.000", "1.1250")]
    [InlineData("1083.3333333333333", Accounting, "1083.33")]
    [InlineData("0", Accounting, "0")]
    [InlineData("-1.8E-12", Accounting, "0")]
    [InlineData("0.3333333", "#,###", "0")]
    [InlineData("1500", "[$KES]\\ #,##0.00", "1500")]
    [InlineData("1500", "[$Ksh-441]#,##0", "1500")]
    [InlineData("1500", "#,##0\"/=\"", "1500")]
    [InlineData("1500", "#,##0\" shilingi\"", "1500")]
    [InlineData("1500", "#\\ ##0", "1500")]
    [InlineData("1500", "#\\.##0", "1500")]
    [InlineData("1234567.891", "[>=10000000]##\\,##\\,##\\,##0.00;[>=100000]##\\,##\\,##0.00;##,##0.00", "1234567.89")]
    public void An_amount_has_the_decimals_that_it_shows(string stored, string format, string read) =>
        Assert.Equal(read, Cell(stored, format));

    [Theory]
    [InlineData("-200", "#,##0.00_);\\(#,##0.00\\)", "-200")]
    [InlineData("-200", "#,##0.00;[Red]#,##0.00", "-200")]
    [InlineData("-200", Accounting, "-200")]
    [InlineData("-200", "[<1000]0;#,##0", "-200")]
    [InlineData("-200", "0.00\" Dr\";0.00\" Cr\"", "200.00 Cr")]
    [InlineData("200", "0.00\" Cr\"", "200.00 Cr")]
    [InlineData("1500", "[$USD]\\ #,##0.00", "USD 1500.00")]
    [InlineData("-1500", "[$€-2]\\ #,##0.00;[Red][$€-2]\\ #,##0.00", "-€ 1500.00")]
    public void An_amount_keeps_its_sign_and_its_currency(string stored, string format, string read) =>
        Assert.Equal(read, Cell(stored, format));

    [Theory]
    [InlineData("833.33000000000175", "General", "833.33")]
    [InlineData("833.33000000007451", "General", "833.33")]
    [InlineData("1.8189894035458565E-12", "General", "0")]
    [InlineData("123456789012.34", "General", "123456789012.34")]
    [InlineData("0.00012345", "General", "0.00012345")]
    [InlineData("254722000105", "General", "254722000105")]
    [InlineData("254722000105", "0.00E+00", "254722000105")]
    [InlineData("1500400", "#,##0,", "1500400")]
    [InlineData("1500400", "0.0,,\"M\"", "1500400")]
    [InlineData("1.5", "# ?/?", "1.5")]
    [InlineData("1500.5", "@", "1500.5")]
    [InlineData("1500.5", "0.00 no format", "1500.5")]
    public void A_shortened_number_is_read_whole_but_without_binary_noise(string stored, string format, string read) =>
        Assert.Equal(read, Cell(stored, format));

    [Theory]
    [InlineData("105", "00000", "00105")]
    [InlineData("105", "\"M-\"0000", "M-0105")]
    [InlineData("105", "\"2026/\"0000", "2026/0105")]
    [InlineData("12345", "00\\-000", "12-345")]
    [InlineData("722000105", "0000\\ 000\\ 000", "0722 000 105")]
    [InlineData("722000105", "\"+254\"0", "+254722000105")]
    [InlineData("12", "0\" weeks\"", "12 weeks")]
    [InlineData("1", "\"Yes\";;\"No\"", "Yes")]
    public void A_number_keeps_its_zeros_and_its_words(string stored, string format, string read) =>
        Assert.Equal(read, Cell(stored, format));

    [Theory]
    [InlineData("00000", "105")]
    [InlineData("\"M-\"0000", "105")]
    [InlineData("General", "")]
    public void A_number_that_shows_more_than_it_stores_is_also_known_bare(string format, string bare) =>
        Assert.Equal(bare, RowOf(Book("105").WithFormat(format)).BareNumber("value"));

    [Fact]
    public void A_number_that_its_format_hides_is_the_problem_of_its_row() =>
        Assert.Contains("#HIDDEN!", RowOf(Book("500").WithFormat(";;;")).Problem, StringComparison.Ordinal);

    [Theory]
    [InlineData(7, "1500.5", "1500.5")]
    [InlineData(43, "1500.5", "1500.5")]
    [InlineData(14, "46341", "2026-11-15")]
    [InlineData(22, "46341.5", "2026-11-15 12:00:00")]
    [InlineData(31, "46341", "2026-11-15")]
    [InlineData(57, "46341", "2026-11-15")]
    [InlineData(81, "46341", "2026-11-15")]
    public void A_built_in_format_names_no_country(int format, string stored, string read) =>
        Assert.Equal(read, RowOf(Book(stored).WithFormat(format))["value"]);

    [Theory]
    [InlineData("dd\\.mm\\.yyyy")]
    [InlineData("[$-40C]d\\ mmmm\\ yyyy;@")]
    [InlineData("[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy")]
    [InlineData("[$-x-sysdate]dddd\\,\\ mmmm\\ dd\\,\\ yyyy")]
    [InlineData("[$-411]ggge\"年\"m\"月\"d\"日\"")]
    public void A_day_is_the_same_in_every_language(string format) => Assert.Equal("2026-11-15", Cell("46341", format));

    [Theory]
    [InlineData("true", 14, "44879")]
    [InlineData("1", 14, "44879")]
    [InlineData("true", 31, "44879")]
    [InlineData("1", 31, "44879")]
    [InlineData("false", 14, "46341")]
    public void A_day_is_the_same_in_both_date_systems(string is1904, int format, string stored)
    {
        using var book = Book(stored).WithFormat(format)
            .With("xl/workbook.xml", "<sheets>", $"<workbookPr date1904=\"{is1904}\"/><sheets>");
        Assert.Equal("2026-11-15", RowOf(book)["value"]);
    }

    [Theory]
    [InlineData("1083.5", "#,##0", "+1083.50")]
    [InlineData("1083.3333333333333", "#,##0", "+1083.33")]
    [InlineData("-1083.3333333333333", "#,##0.00;[Red]#,##0.00", "-1083.33")]
    [InlineData("500", ";;;", "+500.00")]
    public void A_statement_keeps_the_cents_that_it_does_not_show(string stored, string format, string read)
    {
        using var book = StatementFileTests.Workbook($"<row>{Texts("Date", "Reference", "Amount")}</row>"
            + $"<row>{Texts("2026-01-15", "A-1")}{Number(stored)}</row>");
        Assert.Equal([$"{read} KES 2026-01-15 A-1"], Told(StatementFile.Read(book.WithFormat(format), Hints)));
    }

    [Fact]
    public void A_strict_workbook_is_refused_by_that_name()
    {
        using var book = Book("1").With(
            "xl/workbook.xml",
            "http://schemas.openxmlformats.org/spreadsheetml/2006/main",
            "http://purl.oclc.org/ooxml/spreadsheetml/main");
        var refusal = Assert.Throws<StatementException>(() => RowOf(book));
        Assert.Contains("Strict Open XML", refusal.Message, StringComparison.Ordinal);
    }

    private static string Cell(string stored, string format) => RowOf(Book(stored).WithFormat(format))["value"];

    private static ListRow RowOf(MemoryStream book) => ListFile.Read(book, Form, Hints).Rows.Single();

    private static MemoryStream Book(string stored) =>
        StatementFileTests.Workbook($"<row>{Texts("Name", "Value")}</row><row>{Texts("Amina")}{Number(stored)}</row>");
}
