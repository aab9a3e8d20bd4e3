using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Imports;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>A column of figures in a list of loans is understood, or else asked about.</summary>
public sealed class FurtherColumnTests
{
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly DateOnly On = new(2026, 12, 27);

    [Theory]
    [InlineData("instalment", "2100",
        "Installment|EMI Amount|Installment Amt|Monthly repayment amount|Monthly deduction|Mensualité|Cuota|"
        + "Cuota mensual|Valor da parcela|Monatsrate|Marejesho ya mwezi|Next Installment Amount")]
    [InlineData("penalty", "700",
        "Late payment penalty|Late payment charges|Penalty (5%)|Penal interest|Default interest|Intérêts moratoires")]
    [InlineData("interest", "700", "Interest receivable|Intereses por cobrar")]
    [InlineData("fee", "700", "Insurance due|Otros cargos|Gharama")]
    [InlineData("interestPaid", "700",
        "Interest paid|Total Interest Repaid|Intérêts payés|Intereses pagados|Riba iliyolipwa")]
    [InlineData("penaltiesPaid", "700",
        "Penalties paid|Penal interest paid|Pénalités payées|Multas pagadas|Faini zilizolipwa")]
    [InlineData("rate", "12", "ROI|TNA")]
    [InlineData("total", "12500", "Payoff amount|Total debt|Deuda total")]
    public void A_rare_heading_is_understood(string column, string cell, string headings) =>
        Assert.All(headings.Split('|'), heading =>
        {
            var list = List(heading, cell);
            Assert.Equal(column, list.Headings[0].Contains);
            Assert.Empty(list.Questions);
        });

    [Theory]
    [InlineData("instalment", "2100",
        "Standing order|Check-off|Agreed payment|Annuité|Prélèvement mensuel|Letra|Abono fijo|Kiwango cha marejesho|"
        + "Kipande")]
    [InlineData("penalty", "700",
        "Surcharge|Default levy|Majoration|Indemnité de retard|Sanción|Moratorios|Tozo|Riba ya adhabu")]
    [InlineData("interest", "700", "Markup owed|Profit due|Agios|Réditos|Interés corriente|Faida inayodaiwa")]
    [InlineData("fee", "700", "Ledger levy|Recovery costs|Timbres|Desgravamen|Ushuru")]
    [InlineData("rate", "12", "APR|TEG|TEA|Pricing")]
    [InlineData("total", "13200", "Exposure|Encours global|Liquidación|Deni lote")]
    public void An_unknown_heading_is_never_dropped_or_misread_in_silence(
        string column, string cell, string headings) => Assert.All(headings.Split('|'), heading =>
        {
            if (Record.Exception(() => List(heading, cell)) is StatementException asked)
                Assert.NotNull(asked.Question);
            else if (List(heading, cell) is var list && list.Headings[0].Contains != column)
                Assert.Equal(heading, Assert.Single(list.Questions).Heading);
        });

    [Theory]
    [InlineData("Installment", "7")]
    [InlineData("Penalty (5%)", "5%")]
    [InlineData("Penal interest;Penalty paid", "700;200")]
    [InlineData("Default interest;Penalty", "700;200")]
    [InlineData("ROI", "2400")]
    [InlineData("Savings", "KSh 1,200.50")]
    public void A_column_whose_values_or_neighbours_leave_it_open_is_asked_about(string headings, string cells)
    {
        var list = List(headings, cells);
        Assert.Null(list.Headings[0].Contains);
        Assert.Equal(cells.Split(';')[0], list.Questions[0].Cell);
    }

    [Theory]
    [InlineData("Penalties paid", "penaltiesPaid"), InlineData("Interest paid", "interestPaid")]
    public void A_negative_amount_paid_is_refused(string heading, string column)
    {
        var terms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(7) };
        var (loan, fault) = new LoanList(terms, Kes, On).Read(List(heading, "-700").Rows.Single());
        Assert.Null(loan);
        Assert.NotNull(fault);
        Assert.Equal((Codes.Validation, column, "-700"), (fault.Code, fault.Field, fault.Value));
    }

    [Fact]
    public void Amounts_under_the_heading_Installment_are_not_a_number_of_instalments()
    {
        var loan = Loan(Read("Installment;Maturity date;Member no;Amount;Date;Principal owed;Next due date\n"
            + "2100;2027-06-15;M-1;24000;2026-06-15;12500;2027-01-15"));
        Assert.Equal((12, 2_100_00L), (loan.Duration, loan.Opening.Instalment?.MinorUnits));
    }

    [Fact]
    public void An_answer_adds_a_column_to_the_others_of_its_kind()
    {
        var question = Assert.Single(List("Ledger levy;Fees owed", "700;30").Questions);
        var answer = question.Answers.Single(one => Equals(one.Meaning, "The fees that are still owed."));
        var list = List("Ledger levy;Fees owed", "700;30", answer);
        Assert.Empty(list.Questions);
        Assert.Equal(730_00, Loan(list).Opening.Fee.MinorUnits);
        Assert.Equal(700_00, Loan(List("Ledger levy;Fees owed", "700;-", answer)).Opening.Fee.MinorUnits);
        Assert.Equal(30_00, Loan(List("Ledger levy;Fees owed", ";30", answer)).Opening.Fee.MinorUnits);
    }

    [Fact]
    public void Two_columns_of_penalties_can_both_count()
    {
        var question = Assert.Throws<StatementException>(() => List("Fine;Late fee", "700;30")).Question!;
        var both = question.Answers.Single(one => Equals(one.Meaning, "Fine + Late fee"));
        Assert.Equal(730_00, Loan(List("Fine;Late fee", "700;30", both)).Opening.Penalty.MinorUnits);
    }

    [Fact]
    public void Interest_that_looks_like_a_rate_is_asked_about()
    {
        var question = Assert.Single(List("Loan Interest", "12").Questions);
        var list = List("Loan Interest", "12", question.Answers.Single(one => one.Value == "Interest rate per year"));
        Assert.Empty(list.Questions);
        Assert.Equal(RateE4.FromPercent(12), Loan(list).Terms.InterestRate);
        Assert.True(Loan(list).LacksInterest);
        Assert.Empty(List("Loan Interest", "312").Questions);
    }

    [Theory]
    [InlineData("Surcharge;APR;Village", "700;31%;Ahero", "Surcharge APR")]
    [InlineData(";Village", "700;Ahero", "A")]
    [InlineData("Loan Interest", "12", "Loan Interest")]
    [InlineData("Surcharge;Guarantor phone;Born", "0.00;0722123456;15.06.1980", "")]
    public void Each_open_column_of_figures_is_asked_about(string headings, string cells, string asked) =>
        Assert.Equal(asked, string.Join(' ', List(headings, cells).Questions.Select(question => question.Heading)));

    private static ListedLoan Loan(ListFile list)
    {
        var terms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(7) };
        var (loan, fault) = new LoanList(terms, Kes, On).Read(list.Rows.Single());
        Assert.True(loan is not null, fault?.Message);
        return loan;
    }

    private static ListFile List(string headings, string cells, FileAnswer? answer = null) => Read(
        $"{headings};Member number;Loan amount;Date issued;Term;Principal owed;Next due date\n"
        + $"{cells};M-001;24000;2026-06-15;12;12500;2027-01-15", answer);

    private static ListFile Read(string text, FileAnswer? answer = null) => ListFile.Read(
        new MemoryStream(Encoding.UTF8.GetBytes(text)),
        LoanList.Form,
        new StatementHints(Kes, On) { Renamed = answer is null ? [] : [new(answer.Hint, answer.Value)] });
}
