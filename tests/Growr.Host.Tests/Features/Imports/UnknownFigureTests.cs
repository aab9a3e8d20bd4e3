using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Imports;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>A list of loans that does not know a figure gets no other one in its place.</summary>
public sealed class UnknownFigureTests
{
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly DateOnly On = new(2026, 12, 27);
    private static readonly LoanList Loans =
        new(new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(7) }, Kes, On);

    [Theory]
    [InlineData("Interest rate", "n/a")]
    [InlineData("Interest rate", "-")]
    [InlineData("Interest owed", "n/a")]
    [InlineData("Penalties owed", "?")]
    [InlineData("Loan number", "#REF!")]
    public void A_row_with_an_unknown_value_is_refused(string heading, string cell) =>
        Assert.Contains($"\"{cell}\"", Loans.Read(Row(heading, cell)).Fault?.Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("-")]
    [InlineData("\u2013")]
    [InlineData("$ -")]
    public void A_dash_is_no_debt(string cell) =>
        Assert.Equal(Money.Zero(Kes), Loans.Read(Row("Penalties owed", cell)).Loan?.Opening.Penalty);

    [Fact]
    public void An_ended_loan_is_left_out_in_spite_of_its_errors() =>
        Assert.NotNull(Loans.NotRunning(Row("Status;Interest rate", "Closed;#DIV/0!")));

    private static ListRow Row(string headings, string cells) => ListFile.Read(
        new MemoryStream(Encoding.UTF8.GetBytes(
            $"{headings};Member number;Loan amount;Date issued;Term;Principal owed;Next due date\n"
            + $"{cells};M-001;24000;2026-06-15;12;12500;2027-01-15")),
        LoanList.Form,
        new StatementHints(Kes, On)).Rows.Single();
}
