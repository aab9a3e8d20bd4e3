using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Imports;
using Growr.Features.MemberFiles;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>The sender has the last word on each column, and is asked where two could be the same.</summary>
public sealed class ColumnMeaningTests
{
    private const string Head = "Name,Loan Amount,Date Disbursed,Principal Bal.,Next Due Date";
    private const string Row = "Rose Auma,24000,2026-06-15,12500,2027-01-15";

    [Theory]
    [InlineData("M/No."), InlineData("M.No."), InlineData("M No"), InlineData("W/No")]
    public void A_members_number_is_not_taken_for_the_term(string heading)
    {
        var list = Read(LoanList.Form, $"{heading},Period,{Head}\n45,12,{Row}");
        Assert.Equal(("12", heading), (list.Rows[0]["duration"], Assert.Single(list.Questions).Heading));
        Assert.Contains(list.Questions[0].Answers, answer => answer.Value == "Member number");
        Assert.Equal("", Read(LoanList.Form, $"{heading},{Head}\n45,{Row}").Rows[0]["duration"]);
    }

    [Theory]
    [InlineData("No. of instalments,Period", "45,12")]
    [InlineData("Member no,Client ID", "M-1,M-2")]
    [InlineData("Phone,Mobile", "0722123411,0722123412")]
    [InlineData("Loan no,Reference", "L-1,L-2")]
    [InlineData("Date", "2026-06-10")]
    [InlineData("Due date", "2027-06-15")]
    public void Two_columns_of_loans_that_could_be_the_same_are_asked_about(string headings, string cells) =>
        AssertAsked(LoanList.Form, $"{headings},{Head}\n{cells},{Row}");

    [Theory]
    [InlineData("Mobile", "0722123412")]
    [InlineData("Member no,Account no", "M-1,A-2")]
    [InlineData("Date,Joined", "2026-01-15,2020-03-20")]
    [InlineData("ID No,Passport", "A1234567,B7654321")]
    public void So_are_two_columns_of_members(string headings, string cells) =>
        AssertAsked(FileColumns.Form, $"Name,Phone,{headings}\nRose Auma,0722123411,{cells}");

    [Fact]
    public void A_chosen_meaning_is_taken_from_the_column_that_had_it()
    {
        var list = Read(LoanList.Form, $"Term,Agreed,{Head}\n45,12,{Row}", ("Agreed", "Number of instalments"));
        Assert.Equal(("12", "Term"), (list.Rows[0]["duration"], Assert.Single(list.Questions).Heading));
        var members = Read(MemberList.Form, "Name,Phone,Phone\nRose Auma,0722123411,0722123412", ("C", "Phone"));
        Assert.Equal("0722123412", members.Rows[0]["phone"]);
    }

    [Theory]
    [InlineData("Nope"), InlineData("ZZ")]
    public void A_meaning_for_a_column_that_the_list_lacks_is_refused(string column)
    {
        var refusal = Assert.Throws<StatementException>(() => Read(LoanList.Form, $"{Head}\n{Row}", (column, "Phone")));
        Assert.Equal("columns", refusal.Argument);
        Assert.Contains($"has no column \"{column}\"", refusal.Message);
    }

    [Fact]
    public void Two_columns_with_one_chosen_meaning_are_named_as_in_the_file()
    {
        var refusal = Assert.Throws<StatementException>(() => Read(LoanList.Form, $"Granted,{Head}\n700,{Row}",
            ("Granted", "Loan amount"), ("Loan Amount", "Loan amount")));
        Assert.StartsWith("The columns \"Granted\" and \"Loan Amount\" can both be meant", refusal.Message);
        Assert.Contains("`columns`", refusal.Message);
    }

    [Fact]
    public void Each_meaning_on_offer_is_the_one_that_the_column_gets()
    {
        AssertOffered(LoanList.Form, $"Odd,Term,{Head}\n700,12,{Row}", 25);
        AssertOffered(FileColumns.Form, "Odd,Name,Phone\n700,Rose Auma,0722123411", 14);

        static void AssertOffered(ListForm form, string text, int least)
        {
            var answers = Read(form, text).Questions[0].Answers[1..];
            Assert.InRange(answers.Select(one => one.Meaning).Distinct().Count(), Math.Max(least, answers.Length), 50);
            // What was paid counts only in a list without a balance.
            Assert.All(answers.Where(one => one.Value != "Principal paid"), answer =>
                Assert.NotNull(Read(form, text, (answer.Hint, answer.Value)).Headings[0].Contains));
        }
    }

    [Fact]
    public void A_meaning_that_is_not_known_is_refused() => Assert.Equal("columns", Assert.Throws<StatementException>(
        () => Read(MemberList.Form, "Name,Phone,Club\nRose Auma,0722123411,Upendo", ("Club", "Grup"))).Argument);

    [Theory]
    [InlineData("Guarantors|Guarantor(s)|Garants|Avalistas|Fiadores|Wadhamini|Guaranteed by|Sureties|Guarantor 1")]
    public void Guarantors_are_found_under_their_usual_headings(string headings) =>
        Assert.All(headings.Split('|'), heading => Assert.Equal("M-102: 50000; M-103: 50000",
            Read(LoanList.Form, $"{heading},{Head}\nM-102: 50000; M-103: 50000,{Row}").Rows[0]["guarantors"]));

    [Theory]
    [InlineData("pending|unknown|Not provided|N.A.|to follow|Lost in 2019|00000000|inconnu|Hakuna")]
    public void A_note_is_not_an_ID_number(string notes) => Assert.All(notes.Split('|'), note => Assert.All(
        Details("ID No", note, note), read => Assert.Equal((null, null), (read.Details, read.Fault))));

    [Theory]
    [InlineData("DOB"), InlineData("Address"), InlineData("Next of kin"), InlineData("Next of kin phone")]
    public void Nor_is_it_any_other_detail(string heading) => Assert.All(
        Details(heading, "unknown", "Not provided"), read => Assert.Equal((null, null), (read.Details, read.Fault)));

    [Theory]
    [InlineData("n/a"), InlineData("pending"), InlineData("-")]
    public void Nor_is_it_the_number_of_a_loan(string note)
    {
        var terms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.Zero };
        var loans = new LoanList(terms, Hints.Currency, Hints.Today);
        Assert.Null(loans.Read(Read(LoanList.Form, $"Loan no,Term,{Head}\n{note},12,{Row}").Rows[0]).Loan!.Number);
    }

    [Theory]
    [InlineData("01/01/1980"), InlineData("1980-01-01")]
    public void A_date_whose_day_is_its_month_was_not_changed_by_a_spreadsheet(string cell) => Assert.Equal(
        [new(1975, 12, 25), new DateOnly(1980, 1, 1)],
        Details("DOB", "25/12/1975", cell).Select(read => read.Details!.BirthDate!.Value));

    private static List<(FileDetails? Details, ImportFault? Fault)> Details(
        string heading, params string[] cells) =>
    [
        .. Read(FileColumns.Form, $"Name,Phone,{heading}{string.Concat(cells.Select(cell => $"\nRose,1,{cell}"))}")
            .Rows.Select(new FileColumns("KE", Hints.Today, new([])).Read),
    ];

    private static void AssertAsked(ListForm form, string text)
    {
        var question = Assert.Throws<StatementException>(() => Read(form, text)).Question!;
        Assert.True(question.IsBetweenColumns);
        Assert.All(question.Answers, answer => Assert.Empty(Read(form, text, (answer.Hint, answer.Value)).Questions));
    }

    private static ListFile Read(ListForm form, string text, params (string Column, string Heading)[] chosen) =>
        ListFile.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), form,
            Hints with { Renamed = [.. chosen.Select(one => KeyValuePair.Create(one.Column, one.Heading))] });

    private static readonly StatementHints Hints = new(Currency.Parse("KES"), new(2026, 12, 27));
}
