using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Imports;
using Growr.Features.Registers;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>Amina (0012) has the loans L-1 and 0077, and Barasa (0013) L-3, each of 6,000. Chebet (0014) has none.
/// </summary>
public sealed class SecurityListTests
{
    private static readonly DateOnly Today = new(2026, 3, 10), PaidOutOn = new(2025, 11, 4);

    private static readonly PersonEntry Amina = Person("Amina Otieno", "0012"),
        Barasa = Person("Barasa Wafula", "0013"), Chebet = Person("Chebet Rono", "0014");

    [Fact]
    public void Guarantors_are_read_as_a_clerk_saves_them_and_every_line_is_told_of()
    {
        var rows = Guarantors("Tea estate SACCO|Guarantors as at March|"
            + "Loan No;Guarantor's member no;Name of guarantor;Amount guaranteed|77;13;Barasa Wafula;1.500,50|"
            + "77;14;Rono Chebet;2.000,00|;;Sub-total;3.500,50|Kericho branch|L-3;0014;;6.000,00|Total;;;9.500,50");

        Assert.Equal("4:New 5:New 6:Ignored 7:Ignored 8:New 9:Ignored", OutcomesOf(rows));
        Assert.Equal(
            [("0077", Barasa.Id, Kes("1500.50")), ("0077", Chebet.Id, Kes("2000")), ("L-3", Chebet.Id, Kes("6000"))],
            rows.Where(row => row.Reason is null)
                .Select(row => (row.LoanKey!.Value.Value, row.Guarantor!.Id, row.Amount!.Value)));
    }

    [Theory]
    [InlineData("Member no,Guarantor,Amount|13,14,100")]
    [InlineData("Name,Guarantor,Amount|Barasa Wafula,Chebet Rono,100")]
    [InlineData("Loan,Guarantor,Guarantee|L-3,0722000014,100")]
    [InlineData("Phone,Phone of the guarantor,Amount,Status|0722000013,722000014,KES 100,Active")]
    public void People_and_loans_are_named_in_the_ways_that_an_office_knows(string list)
    {
        var row = Assert.Single(Guarantors(list));
        Assert.Equal(
            (null, "L-3", Chebet.Id, Kes("100")), (row.Reason, $"{row.LoanKey}", row.Guarantor?.Id, row.Amount));
    }

    [Theory]
    [InlineData("L-3,,14,,-100", "not an amount above zero")]
    [InlineData("L-3,,14,,", "not an amount above zero")]
    [InlineData("L-3,,14,,USD 5", "above zero in KES")]
    [InlineData("L-3,,14,,6001", "up to 6000.00 KES")]
    [InlineData("L-3,,13,,100", "their own loan")]
    [InlineData("L-3,,99,,100", "No member has the number")]
    [InlineData("L-3,,14.0,,100", "added decimals")]
    [InlineData("L-3,,14,Amina Otieno,100", "belongs to Chebet Rono")]
    [InlineData("L-3,,14,Chebet Kiprop,100", "the same person")]
    [InlineData("L-3,,,,100", "names no guarantor")]
    [InlineData("L-3,12,14,,100", "belongs to Barasa Wafula")]
    [InlineData("L-9,,14,,100", "No single loan")]
    [InlineData(",12,14,,100", "Give the loan number")]
    [InlineData(",,14,,100", "whose loan it is")]
    [InlineData("L-3,,14,,1,000", "6 values under 5 headings")]
    public void A_wrong_line_of_guarantors_is_refused_with_its_reason(string line, string reason)
    {
        var row = Assert.Single(Guarantors($"Loan number,Member number,Guarantor number,Guarantor,Amount|{line}"));
        Assert.Equal((2, LoanOutcomeOfImport.Refused), (row.Line, row.Outcome));
        Assert.Contains(reason, row.Reason!.Message);
    }

    [Fact]
    public void A_guarantor_who_is_twice_on_a_loan_counts_once_and_not_at_all_if_the_amounts_differ()
    {
        var rows = Guarantors("Loan,Guarantor,Amount|L-3,14,100|L-3,0014,100|L-1,14,100|L-1,14,200|77,14,100");
        Assert.Equal("2:New 3:Refused 4:Refused 5:Refused 6:New", OutcomesOf(rows));
        Assert.Equal(["Line 2", "Line 5", "Line 4"], rows[1..4].Select(row => row.Reason!.Message[..6]));
    }

    [Fact]
    public void A_status_that_does_not_say_in_force_binds_nobody() => Assert.Equal("2:Ignored 3:Ignored 4:New",
        OutcomesOf(Guarantors("Loan,Guarantor,Amount,Status|L-3,14,1,Discharged|L-1,14,1,RELEASED|77,14,1,RUNNING")));

    [Fact]
    public void Two_columns_that_can_be_the_amount_are_a_question_and_so_is_the_loans_amount()
    {
        Assert.NotNull(Assert.Throws<StatementException>(
            () => Guarantors("Loan,Guarantor,Amount,Guarantee|L-3,14,6000,100")).Question);
        Assert.Equal("Loan amount", Assert.Single(
            FileOf("Loan,Guarantor,Loan amount,Amount|L-3,14,6000,100", GuarantorList.Form).Questions).Heading);
    }

    [Fact]
    public void Items_get_their_kind_day_and_cover_or_the_usual_ones()
    {
        var rows = Items("Register of securities|Loan no;Type;Reg no;Description;Value;Valuation date;Cover|"
            + "L-1;Motorbike;KMFX 417Q;Red;80 000;25/01/2026;60%|77;;;2 cows;9000;;|L-3;Solar;SN 9;;500;;0|"
            + "L-3;;;Total;500;;");

        Assert.Equal("3:New 4:New 5:New 6:Ignored", OutcomesOf(rows));
        Assert.Equal(
            [
                new(CollateralKind.Vehicle, "KMFX 417Q", Kes("80000"), new(2026, 1, 25), RateE4.FromPercent(60)),
                new(CollateralKind.Livestock, "2 cows", Kes("9000"), PaidOutOn, RateE4.OneHundredPercent),
                new NewCollateral(CollateralKind.Other, "SN 9", Kes("500"), PaidOutOn, RateE4.Zero),
            ],
            rows[..3].Select(row => row.Item));
        Assert.Equal([false, false, true], rows[..3].Select(row => row.Warning is not null));
    }

    [Theory]
    [InlineData("L-3,A1,-5,,", "not an amount above zero")]
    [InlineData("L-3,A1,5,2026-03-11,", "not a day up to today")]
    [InlineData("L-3,A1,5,soon,", "not a day up to today")]
    [InlineData("L-3,A1,5,,0.6", "like 60%")]
    [InlineData("L-3,A1,5,,101", "like 60%")]
    [InlineData("L-3,1.23457E+11,5,,", "has shortened it")]
    [InlineData("L-3,,5,,", "names no guarantor or item")]
    [InlineData("L-3,0045,5,,|L-3,45,6,,", "has the same guarantor or item")]
    public void A_wrong_line_of_collateral_is_refused_with_its_reason(string lines, string reason) => Assert.All(
        Items($"Loan,Identifier,Value,Valued on,Cover|{lines}"), row => Assert.Contains(reason, row.Reason?.Message));

    [Fact]
    public void A_total_that_the_lines_do_not_reach_is_a_problem() => Assert.Equal(
        "2:New 3:Refused", OutcomesOf(Items("Loan,Identifier,Value|L-3,A1,68000|Total,,90000")));

    [Fact]
    public void A_remark_that_an_item_is_gone_is_asked_about() => Assert.Equal(
        "2:Refused 3:New", OutcomesOf(Items("Loan,Identifier,Value,Remarks|L-3,A1,5,Released|L-3,A2,5,In the safe")));

    [Fact]
    public void Each_meaning_that_the_page_offers_for_a_column_is_understood() =>
        Assert.All((ListForm[])[GuarantorList.Form, ItemList.Form], form => Assert.Equal(
            form.Meanings.Select(one => one.Contains),
            FileOf(string.Join(',', form.Meanings.Select(one => one.Heading)), form).Headings
                .Select(one => one.Contains)));

    private static string OutcomesOf(List<SecurityImportRow> rows) =>
        string.Join(' ', rows.Select(row => $"{row.Line}:{row.Outcome}"));

    private static List<SecurityImportRow> Guarantors(string list) =>
        new GuarantorList(Loans(), Remarks).Read(FileOf(list, GuarantorList.Form).Rows);

    private static List<SecurityImportRow> Items(string list) =>
        new ItemList(Loans(), Remarks, Today).Read(FileOf(list, ItemList.Form).Rows);

    private static RowRemarks Remarks => new(Confirmations.None, Kes("1").Currency);

    private static ListedLoans Loans()
    {
        List<NamedLoan> all =
        [
            .. from loan in ((string Number, PersonEntry Borrower)[])[("L-1", Amina), ("0077", Amina), ("L-3", Barasa)]
               select new NamedLoan(new(loan.Number), loan.Borrower, Kes("6000"), PaidOutOn),
        ];
        return new(new(numbers => all.FindAll(loan => numbers.Contains(loan.Key.Value))),
            new([Amina, Barasa, Chebet], "KE", Confirmations.None),
            borrower => all.FindAll(loan => loan.Borrower == borrower));
    }

    private static ListFile FileOf(string list, ListForm form) => ListFile.Read(
        new MemoryStream(Encoding.UTF8.GetBytes(list.Replace('|', '\n'))), form, new(Kes("1").Currency, Today));

    private static PersonEntry Person(string name, string number) =>
        new(new(number), UserType.Borrower, UserStatus.Active, name, $"+25472200{number}", null, new(default, number))
        {
            Number = number,
        };
}
