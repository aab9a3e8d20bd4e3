using Growr.Actors.Statements;
using static Growr.Actors.Tests.Statements.StatementExamples;

namespace Growr.Actors.Tests.Statements;

public sealed class ChosenColumnTests
{
    [Theory]
    [InlineData("Date,Reference,Amount,Netto", "Netto", "AMOUNT")]
    [InlineData("Date,Reference,Credit,Netto", "Netto", "Amount")]
    [InlineData("Date,Reference,Amount,Amount", "D", "Amount")]
    [InlineData("Date,Reference,Credit,Deposit", "Credit", "")]
    [InlineData("Date,Reference,Credit,Deposit", "Credit", "IGNORED")]
    public void The_sender_says_which_column_counts(string headings, string column, string meaning) => Assert.Equal(
        ["+880.00 KES 2026-01-15 a"],
        Entries($"{headings}\n2026-01-15,a,900,880", Hints with { Renamed = [new(column, meaning)] }));

    [Fact]
    public void A_layout_counts_before_a_heading_and_a_choice_before_a_layout()
    {
        const string text = "Date,Reference,Amount,Netto,Brutto\n2026-01-15,a,1,2,3";
        var saved = Hints with { Layouts = [new("Bank", [new("Netto", StatementColumn.Amount)])] };
        Assert.Equal(["+2.00 KES 2026-01-15 a"], Entries(text, saved));
        Assert.Equal(["+3.00 KES 2026-01-15 a"], Entries(text, saved with { Renamed = [new("Brutto", "Amount")] }));
    }

    [Theory]
    [InlineData("Date,Reference,Credit,Deposit\n2026-01-15,a,900,880")]
    [InlineData("Date,Reference,Debit,Withdrawal\n2026-01-15,a,,880")]
    [InlineData("Date,Posting date,Reference,Amount\n2026-01-15,2026-01-17,a,880")]
    public void Two_columns_that_differ_in_money_or_day_are_asked_about(string text) =>
        Assert.Contains("can both be meant", Refused(text).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("Date,Time,Reference,Credit,Deposit\n2026-01-15,10:30,a,880,880")]
    [InlineData("Date,Timestamp,Reference,Credit,Deposit\n2026-01-15,2026-01-15 10:30,a,880,0.00")]
    public void Two_that_agree_are_not(string text) => Assert.Equal(["+880.00 KES 2026-01-15 a"], Entries(text));

    [Fact]
    public void A_meaning_that_is_not_known_is_refused() => Assert.Equal("columns",
        Refused("Date,Reference,Amount\n2026-01-15,a,1", Hints with { Renamed = [new("Amount", "Amuont")] }).Argument);
}
