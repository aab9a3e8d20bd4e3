using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Imports;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>A loan of 120,000 over twelve months at 24 %, of which three instalments are paid.</summary>
public sealed class MissingInterestTests
{
    [Theory]
    [InlineData("", "", "111600")]
    [InlineData("Interest owed", "", "111600")]
    [InlineData("Interest owed", "0", "90000")]
    [InlineData("Interest owed", "-", "90000")]
    [InlineData("Total owed", "90000", "90000")]
    public void A_flat_loan_owes_the_interest_of_its_unpaid_instalments_unless_the_list_says_otherwise(
        string heading, string cell, string owed) =>
        Assert.Equal(Kes(owed), Read(LoanType.Flat, "90000", daysLate: -5, heading, cell).Loan!.Opening.Total);

    // Three instalments are overdue with 1,852.36, 1,662.46 and 1,468.77, and the fourth has run for one day.
    [Fact]
    public void A_declining_loan_that_is_62_days_late_owes_the_interest_earned_so_far() => Assert.InRange(
        Read(LoanType.Declining, "92618.00", daysLate: 62).Loan!.Opening.Interest.MinorUnits, 5_020_00, 5_030_00);

    [Fact]
    public void A_declining_loan_that_was_paid_ahead_earns_interest_on_its_balance() => Assert.InRange(
        Read(LoanType.Declining, "31000", daysLate: -16).Loan!.Opening.Interest.MinorUnits, 299_00, 301_00);

    [Theory, InlineData(LoanType.Flat, -5), InlineData(LoanType.Declining, 62)]
    public void A_balance_that_does_not_show_what_was_paid_of_the_interest_is_refused(LoanType type, int daysLate) =>
        Assert.Equal("interest", Read(type, "85000", daysLate).Fault?.Field);

    private static Money Kes(string amount) => Money.Parse(amount, Currency.Parse("KES"));

    private static (ListedLoan? Loan, ImportFault? Fault) Read(
        LoanType type, string principal, int daysLate, string heading = "", string cell = "")
    {
        var (currency, on) = (Kes("0").Currency, new DateOnly(2026, 8, 15).AddDays(daysLate));
        var text = $"Member number,Loan amount,Date issued,Term,Principal owed,Next due date,{heading}\n"
            + $"M-1,120000,2026-04-15,12,{principal},2026-08-15,{cell}";
        var list = ListFile.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), LoanList.Form, new(currency, on));
        var terms = new LoanTerms { Type = type, InterestRate = RateE4.FromPercent(24) };
        return new LoanList(terms, currency, on).Read(list.Rows.Single());
    }
}
