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
    [InlineData("Currency,Account currency", "KES,USD")]
    [InlineData("Status,Payment status", "Completed,Failed")]
    [InlineData("Status,Payment status", ",Failed")]
    [InlineData("Type,Dr/Cr", "Transfer,DR")]
    [InlineData("Dr/Cr,Direction", "CR,Out")]
    [InlineData("Balance,Running balance", "900,1780")]
    public void So_are_two_that_differ_in_currency_status_direction_or_balance(string headings, string cells)
    {
        var text = $"Date,Reference,Amount,{headings}\n2026-01-15,a,880,{cells}";
        Assert.Contains("can both be meant", Refused(text).Message, StringComparison.Ordinal);
        Assert.Equal(["+880.00 KES 2026-01-15 a"], Entries(text, Hints with { Renamed = [new("E", "")] }));
    }

    [Theory]
    [InlineData("Date,Reference,Amount,Transaction amount\n2026-01-15,a,880,880.00")]
    [InlineData("Date,Reference,Amount,Status,Payment status,Dr/Cr,Type\n2026-01-15,a,880,OK,Completed,CR,Transfer")]
    [InlineData("Date,Reference,Amount,Currency,Account currency\n2026-01-15,a,880,KES,Ksh")]
    [InlineData("Date,Reference,Amount,Dr/Cr,Balance,Dr/Cr\n2026-01-15,a,880,CR,20,DR")]
    [InlineData("Date,Time,Reference,Credit,Deposit\n2026-01-15,10:30,a,880,880")]
    [InlineData("Date,Timestamp,Reference,Credit,Deposit\n2026-01-15,2026-01-15 10:30,a,880,0.00")]
    public void Two_that_agree_are_not(string text) => Assert.Equal(["+880.00 KES 2026-01-15 a"], Entries(text));

    [Theory]
    [InlineData("Amount,Paid In", "1220,999", "\"Amount\" and \"Paid In\"")]
    [InlineData("Amount (KES),Paid In,Withdrawn", "-1220,,999", "\"Amount (KES)\" and \"Withdrawn\"")]
    [InlineData("Credit,Credit", "1220,999", "\"C\" and \"D\"")]
    [InlineData("Amount,Amount", "1220,999", "\"C\" and \"D\"")]
    [InlineData("Amount,Transaction amount", "1220,999", "\"Amount\" and \"Transaction amount\"")]
    [InlineData("Transaction amount,Amount", "1220,999", "\"Transaction amount\" and \"Amount\"")]
    [InlineData("Transaction amount,Paid In", "1220,999", "\"Transaction amount\" and \"Paid In\"")]
    [InlineData("Total,Paid In,Withdrawn", "1220,999,", "\"Total\" and \"Paid In\"")]
    [InlineData("Montant,Total", "1220,999", "\"Montant\" and \"Total\"")]
    [InlineData("Amount,Transaction amount", "1220,-1220", "\"Amount\" and \"Transaction amount\"")]
    public void Two_amounts_that_differ_are_refused_until_columns_says_which_counts(
        string headings, string cells, string named)
    {
        var text = $"Date,Reference,{headings}\n2026-01-15,a,{cells}";
        Assert.All([named, "`columns`"], part => Assert.Contains(part, Refused(text).Message));
        Assert.Contains("1220.00", Entries(text, Hints with { Renamed = [new("C", "AMOUNT")] })[0]);
    }

    [Theory]
    [InlineData("Amount", "880.00", "-500")]
    [InlineData("Amount", "", "0.00")]
    [InlineData("Cheque amount", "880", "")]
    public void An_amount_beside_money_in_and_out_may_repeat_it(
        string heading, string first, string second) => Assert.Equal(
        ["+880.00 KES 2026-01-15 a", "-500.00 KES 2026-01-16 b"],
        Entries($"Date,Reference,{heading},Paid In,Withdrawn\n2026-01-15,a,{first},880,0\n2026-01-16,b,{second},,500"));

    [Theory]
    [InlineData("Q9"), InlineData("D"), InlineData("amount")]
    public void A_meaning_for_a_column_that_the_file_lacks_is_refused(string column)
    {
        var refusal = Refused("Date,Reference,Amount\n2026-01-15,a,1", Hints with { Renamed = [new(column, "FEE")] });
        Assert.Equal("columns", refusal.Argument);
        Assert.Contains($"has no column \"{column}\"", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void It_may_lack_one_that_is_left_out_or_that_a_page_or_a_layout_remembers() => Assert.Single(Entries(
        "Date,Reference,Amount\n2026-01-15,a,1", Hints with
        {
            Renamed = [new("Notes", ""), new("2.1.7", "FEE")],
            Layouts = [new("Bank", [new("Netto", StatementColumn.Amount)])],
        }));

    [Fact]
    public void A_meaning_that_is_not_known_is_refused() => Assert.Equal("columns",
        Refused("Date,Reference,Amount\n2026-01-15,a,1", Hints with { Renamed = [new("Amount", "Amuont")] }).Argument);
}
