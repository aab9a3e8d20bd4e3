using Growr.Actors.Common;
using Growr.Actors.Statements;
using static Growr.Actors.Tests.Statements.StatementExamples;

namespace Growr.Actors.Tests.Statements;

public sealed class TableStatementTests
{
    private const string Names = "date,amount,currency,reference\n";

    [Theory]
    [InlineData("2026-02-04,B,PENDING - transfer,50,,", "A")]
    [InlineData("2026-02-04,B,Virement (en attente),50,,100", "A")]
    [InlineData("2026-02-04,B,Cheque,50,,\n,,not yet cleared,,,", "A")]
    [InlineData("Pending transactions\n2026-02-04,B,Cheque,50,,\nPosted transactions\n2026-02-04,C,Cash,5,,", "A C")]
    [InlineData("2026-02-04,B,My pending instalment,50,Completed,", "A B")]
    [InlineData("2026-02-04,B,My pending instalment,50,,150", "A B")]
    [InlineData("2026-02-04,B,Processing fee for spending,-50,,", "A B")]
    public void A_row_that_a_text_calls_pending_counts_only_if_its_status_or_balance_says_so(string rows, string final)
    {
        var statement = Read($"Date,Reference,Details,Amount,Status,Balance\n2026-02-03,A,Cash,100,,100\n{rows}");
        Assert.Equal(final, string.Join(' ', statement.Entries.Select(entry => entry.References[0])));
        Assert.Equal(final == "A B" ? [] : [SkippedBecause.NotCompleted], statement.Skipped.Select(one => one.Because));
    }

    [Fact]
    public void The_form_with_plain_names_is_read_as_ever()
    {
        Assert.Equal(
            ["+500.00 KES 2026-01-15 GR77,QX1", "-20.50 KES 2026-01-16 QX2"],
            Entries(
                "\uFEFFDate;Payer;Amount;Currency;TransactionId;Reference\r\n2026-01-15;\"A; \"\"B\"\"\";500;KES;QX1;GR77\r\n\r\n2026-01-16;;-20.50;KES;QX2;\n"
            )
        );
        Assert.Equal(
            ["+1500.00 KES 2026-01-15 a", "+0.00150000 BTC 2026-01-15 b"],
            Entries(Names + "2026-01-15,1500.00000,KES,a\n2026-01-15,0.0015,BTC,b")
        );
    }

    [Fact]
    public void A_row_that_cannot_be_read_is_listed_and_the_rest_is_read()
    {
        var statement = Read(
            Names
                + "2026-01-15,abc,KES,a\n2026-13-45,1,KES,b\n2026-01-15,1,ZZZ,c\n,1,KES,d\n2026-01-15,1.2345,KES,e\n2026-01-15,2,KES,f\n2026-01-15,0.00,KES,g\n"
        );
        Assert.Equal(["+2.00 KES 2026-01-15 f"], Told(statement));
        Assert.Equal(7, statement.Entries[0].Line);
        Assert.Equal(
            [(2, "abc"), (3, "2026-13-45"), (4, "ZZZ"), (5, ""), (6, "1.2345"), (8, "0.00")],
            statement.Skipped.Select(line => (line.Line, line.Value))
        );
        Assert.Equal(
            [SkippedBecause.Unreadable, SkippedBecause.NoMoney],
            statement.Skipped.Select(line => line.Because).Distinct()
        );
        Assert.All(statement.Skipped, line =>
            Assert.StartsWith($"Line {line.Line}", line.Reason, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("03/01/2026,1,KES,a\n13/01/2026,1,KES,b", "2026-01-03")] // another row
    [InlineData("03/01/2026,1,KES,a\n01/13/2026,1,KES,b", "2026-03-01")]
    [InlineData("03/01/2026,1,KES,a\n13/01/2026,1,KES,b\n01/13/2026,1,KES,c", null)] // rows that disagree
    [InlineData("03/01/2026,1,KES,a", null)]
    [InlineData("01/12/2026,1,KES,a", "2026-01-12")] // the 1st of December is after today
    [InlineData("05/05/2026,1,KES,a", "2026-05-05")]
    public void A_date_with_two_readings_is_settled_by_the_file_or_asked_for(string rows, string? first)
    {
        var today = Hints with { Today = new DateOnly(2026, 11, 1) };
        if (first is not null)
            Assert.Contains(first, Entries(Names + rows, today)[0], StringComparison.Ordinal);
        else
        {
            var refused = Refused(Names + rows, today);
            Assert.Equal("dateOrder", refused.Argument);
            Assert.Contains(
                "Line 2: \"03/01/2026\" can be 3 January 2026 or 1 March 2026.",
                refused.Message,
                StringComparison.Ordinal
            );
            Assert.Contains(
                "2026-03-01",
                Entries(Names + rows, today with { DateOrder = DateOrder.MonthFirst })[0],
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public void Dates_that_a_spreadsheet_has_turned_round_are_refused()
    {
        var refused = Refused(Names + "2026-03-01,1,KES,a\n2026-04-01,1,KES,b\n16/01/2026,1,KES,c");
        Assert.Contains(
            "Line 2: a spreadsheet seems to have changed \"2026-03-01\", since other dates are still written like \"16/01/2026\".",
            refused.Message,
            StringComparison.Ordinal
        );
        Assert.Equal(2, Entries(Names + "2026-03-17,1,KES,a\n16/01/2026,1,KES,c").Length);
    }

    [Fact]
    public void Sums_balances_footers_and_repeated_headings_are_left_out()
    {
        var statement = Read(
            "Date,Details,Reference,Amount\n16/01/2026,Loan,a,5\n,of Jane,,\nTotal 16/01/2026,,,5\n----,----,----,----\nDate,Details,Reference,Amount\n17/01/2026,Loan,b,6\n,,,11\nClosing balance,,,11\nThis is a computer printout,,,\n"
        );
        Assert.Equal(["+5.00 KES 2026-01-16 a", "+6.00 KES 2026-01-17 b"], Told(statement));
        Assert.Equal("Loan of Jane", statement.Entries[0].Text);
        Assert.Empty(statement.Skipped);
    }

    [Fact]
    public void The_period_above_the_table_settles_dates_and_says_what_is_covered()
    {
        var statement = Read("Statement period: 2026-04-01 to 2026-04-30\nDate,Amount,Reference\n03/04/2026,1,a\n");
        Assert.Equal(new DateOnly(2026, 4, 3), statement.Entries[0].On);
        Assert.Equal([new StatementPeriod(new DateOnly(2026, 4, 1), new DateOnly(2026, 4, 30))], statement.Periods);
    }

    [Theory]
    [InlineData("2026-01-16,10.000,KES,a\n2026-01-16,\"1.500,50\",KES,b", "+10000.00")]
    [InlineData("2026-01-16,\"10,000\",KES,a", "+10000.00")]
    [InlineData("2026-01-16,10.000,KES,a\n2026-01-16,1500.125,KES,b", "+10.00")] // a program that prints three decimals
    [InlineData("2026-01-16,10.000,KES,a", null)]
    [InlineData("2026-01-16,10.000,KES,a\n2026-01-16,12.50,KES,b", null)] // ten with three decimals beside two is not likely
    public void An_amount_with_two_readings_is_settled_by_the_file_or_asked_for(string rows, string? first)
    {
        if (first is not null)
            Assert.StartsWith(first, Entries(Names + rows)[0], StringComparison.Ordinal);
        else
        {
            var refused = Refused(Names + rows);
            Assert.Equal("decimalSeparator", refused.Argument);
            Assert.Contains("Line 2: \"10.000\" can mean 10000 or 10.", refused.Message, StringComparison.Ordinal);
            Assert.StartsWith(
                "+10000.00",
                Entries(Names + "2026-01-16,10.000,KES,a", Hints with { DecimalSeparator = DecimalSeparator.Comma })[0],
                StringComparison.Ordinal
            );
            Assert.StartsWith(
                "+10.00",
                Entries(Names + "2026-01-16,10.000,KES,a", Hints with { DecimalSeparator = DecimalSeparator.Point })[0],
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public void An_amount_with_two_readings_is_settled_by_the_balances()
    {
        const string rows = "Date,Ref,Amount,Balance\n2026-01-15,a,250,500\n2026-01-16,b,10.000,10.500\n";
        Assert.Equal(["+250.00 KES 2026-01-15 a", "+10000.00 KES 2026-01-16 b"], Entries(rows));
    }

    [Theory]
    [InlineData("Ksh 1,500.00", "+1500.00 KES")]
    [InlineData("1 500,00", "+1500.00 KES")]
    [InlineData("1'500.00", "+1500.00 KES")]
    [InlineData("(1,500.00)", "-1500.00 KES")]
    [InlineData("1,500.00-", "-1500.00 KES")]
    [InlineData("\u22121500", "-1500.00 KES")]
    [InlineData("1,500.00 DR", "-1500.00 KES")]
    [InlineData("1,500.00CR", "+1500.00 KES")]
    [InlineData("1500/=", "+1500.00 KES")]
    [InlineData("UGX 1500", "+1500 UGX")]
    [InlineData("FCFA 1500", "")]
    [InlineData("1E+05", "")]
    [InlineData("12 bags", "")]
    public void Amounts_are_read_with_what_banks_print_around_them(string amount, string read) =>
        Assert.Equal(
            read.Length == 0 ? [] : [$"{read} 2026-01-15 a"],
            Entries($"date,amount,reference\n2026-01-15,\"{amount}\",a")
        );

    [Theory]
    [InlineData("Montant (XAF)", "+1500 XAF")]
    [InlineData("Amount in Ksh", "+1500.00 KES")]
    [InlineData("AMOUNT UGX", "+1500 UGX")]
    [InlineData("Amount", "+1500.00 KES")]
    public void The_heading_names_the_currency_where_the_rows_do_not(string heading, string read) =>
        Assert.StartsWith(read, Entries($"Date,{heading},Ref\n2026-01-15,1500,a")[0], StringComparison.Ordinal);

    [Fact]
    public void Where_nothing_else_says_it_the_balance_shows_which_way_money_went()
    {
        const string rows =
            "Date,Details,Reference,Amount,Balance\n2026-01-15,Opening balance,,,500.00\n2026-01-16,Loan,a,\"10,000.00\",\"10,500.00\"\n2026-01-17,Rent,b,\"2,500.00\",\"8,000.00\"\n";
        Assert.Equal(["+10000.00 KES 2026-01-16 a", "-2500.00 KES 2026-01-17 b"], Entries(rows));
        Assert.Equal(
            "does not say whether money came in or went out.",
            Read(rows.Replace("2026-01-15,Opening balance,,,500.00\n", "", StringComparison.Ordinal)).Skipped[0].Reason[
                ^"does not say whether money came in or went out.".Length..
            ]
        );
    }

    [Theory]
    [InlineData("a,2026-01-16,10000,10500\nb,2026-01-17,2500,8000")]
    [InlineData("b,2026-01-17,2500,8000\na,2026-01-16,10000,10500")] // the newest first
    public void The_oldest_row_starts_from_the_balance_in_the_titles(string rows) =>
        Assert.Equal(
            ["+10000.00 KES 2026-01-16 a", "-2500.00 KES 2026-01-17 b"],
            Entries($"Opening Balance:,500.00\nId,Date,Amount,Balance\n{rows}\n").Order()
        );

    [Fact]
    public void The_balance_counts_more_than_a_type_and_includes_the_fee()
    {
        const string rows =
            "Id,Date,Type,Amount,Fee,Balance\n"
            + "a,2026-01-16,CASH_IN,10000,0,110000\nb,2026-01-17,TRANSFER,4000,390,105610\nc,2026-01-18,CASH_IN,610,0,105000\n";
        Assert.Equal(
            ["+10000.00 KES 2026-01-16 a", "-4000.00 KES 2026-01-17 b", "-610.00 KES 2026-01-18 c"],
            Entries(rows)
        );
    }

    [Fact]
    public void Amounts_that_commas_cut_in_pieces_are_put_together_where_there_is_one_way()
    {
        Assert.Equal(
            ["+10000.00 KES 2026-01-16 a"],
            Entries("date,currency,amount,reference\n2026-01-16,KES,10,000.00,a")
        );
        var skipped = Assert.Single(Read("date,amount,balance,reference\n2026-01-16,1,200,300,a").Skipped);
        Assert.Contains("has 5 values under 4 headings", skipped.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_quotation_mark_that_nobody_closes_takes_no_rows_with_it() =>
        Assert.Equal(
            ["+1.00 KES 2026-01-15 a", "+2.00 KES 2026-01-16 b"],
            Entries("date,amount,reference,note\n2026-01-15,1,a,\"6 inch pipe\n2026-01-16,2,b,ok\n")
        );

    [Fact]
    public void A_layout_of_the_organization_says_what_unusual_columns_contain()
    {
        const string rows = "Posted,Moved,Slip,Blub\n03/04/2026,10.000,S-1,x\n";
        Assert.Contains(
            "line 1 is that line (Posted, Moved, Slip, Blub)",
            Refused(rows).Message,
            StringComparison.Ordinal
        );
        var layout = new StatementLayout(
            "Village bank",
            [
                new("posted", StatementColumn.Date),
                new("MOVED", StatementColumn.Amount),
                new("Slip", StatementColumn.Reference),
            ]
        )
        {
            DateOrder = DateOrder.DayFirst,
            DecimalSeparator = DecimalSeparator.Comma,
            Currency = Currency.Parse("TZS"),
        };
        Assert.Equal(["+10000.00 TZS 2026-04-03 S-1"], Entries(rows, Hints with { Layouts = [layout] }));
        Assert.Equal(
            ["+1.00 KES 2026-01-15 a"],
            Entries(Names + "2026-01-15,1,KES,a", Hints with { Layouts = [layout] })
        );
    }

    [Theory]
    [InlineData("amount,currency,reference\n1,KES,a", "date column")]
    [InlineData("date,amount,currency\n2026-01-15,1,KES", "reference")]
    [InlineData("date,amount one,amount two,reference\n2026-01-15,1,2,a", "can both be meant")]
    public void A_table_without_what_is_needed_says_what_that_is(string text, string says) =>
        Assert.Contains(says, Refused(text).Message, StringComparison.Ordinal);
}
