using System.Globalization;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Statements;

namespace Growr.Actors.Tests.Statements;

public sealed class OpenColumnTests
{
    private static readonly StatementHints Hints = new(Currency.Parse("KES"), new DateOnly(2026, 12, 27));
    private static readonly ListForm Names = new([new("name", ListValue.Text, "name")], [["name"]], "Name", 10);

    [Theory]
    [InlineData("700", "700")]
    [InlineData("(1,200.50)", "1200.5")]
    [InlineData("1.200,50", "1200.5")]
    [InlineData("1\u00a0200", "1200")]
    [InlineData("1'200.05", "1200.05")]
    [InlineData("12,34,567.00", "1234567")]
    [InlineData("KSh 700/=", "700")]
    [InlineData("700.0000000000001", "700.0000000000001")]
    [InlineData("0.125", "0.125")]
    [InlineData("12% p.a.", "12")]
    [InlineData("700 (late)", "700")]
    [InlineData("٧٠٠", "700")]
    [InlineData("2026-01-15", null)]
    [InlineData("15.01.2026", null)]
    [InlineData("15 Jan 2026", null)]
    [InlineData("0722123456", null)]
    [InlineData("254722123456", null)]
    [InlineData("M-001", null)]
    [InlineData("Group 3", null)]
    public void Figures_are_told_from_dates_phones_and_codes(string cell, string? size) => Assert.Equal(
        size is null ? null : decimal.Parse(size, CultureInfo.InvariantCulture),
        LooseFigure.SizeOf(cell, Hints.Currency));

    [Fact]
    public void A_list_asks_about_each_column_of_figures_but_not_about_the_numbers_of_its_rows()
    {
        var list = Read("No,Name,Savings,Village,,Fines\n1,Rose,0,Ahero,5,0\n2,Tom,300,Ahero,,0", Hints);
        Assert.Equal(["Savings 3 300", "E 2 5"], list.Questions.Select(one => $"{one.Heading} {one.Line} {one.Cell}"));
    }

    [Fact]
    public void A_column_that_the_sender_leaves_out_is_no_longer_open()
    {
        const string text = "Name,Savings\nRose,300";
        var answer = Assert.Single(Assert.Single(Read(text, Hints).Questions).Answers);
        var list = Read(text, Hints with { Renamed = [new(answer.Hint, answer.Value)] });
        Assert.Empty(list.Questions);
        Assert.Empty(list.Questions);
    }

    [Fact]
    public void An_entry_of_a_statement_names_the_columns_whose_figures_are_not_used()
    {
        var statement = StatementFile.Read(
            "Date,Reference,Amount,Excise\n2026-02-13,A,100,20\n2026-02-14,B,100,0.00", Hints);
        Assert.Equal(["Excise", ""], statement.Entries.Select(entry => string.Join(' ', entry.UnusedColumns)));
    }

    private static ListFile Read(string text, StatementHints hints) =>
        ListFile.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), Names, hints);
}
