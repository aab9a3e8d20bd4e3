using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Features.Imports;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>Words that change what a figure means are obeyed, or asked about.</summary>
public sealed class LoanListTests
{
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly DateOnly On = new(2026, 12, 27);
    private static readonly LoanTerms Monthly =
        new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(7) };

    [Theory]
    [InlineData("Monthly interest rate", "1.5")]
    [InlineData("Interest rate (p.m.)", "1.5")]
    [InlineData("Rate per month", "1.5")]
    [InlineData("Interest % / month", "1.5")]
    [InlineData("Taux mensuel", "1,5")]
    [InlineData("Taux d'intérêt par mois", "1,5")]
    [InlineData("Tasa de interés mensual", "1,5")]
    [InlineData("Taxa de juros a.m.", "1,5")]
    [InlineData("Zinssatz pro Monat", "1,5")]
    [InlineData("Kiwango cha riba kwa mwezi", "1.5")]
    [InlineData("Interest rate", "1.5% p.m.")]
    [InlineData("Interest rate", "1,5 % par mois")]
    [InlineData("Interest rate;Rate unit", "1.5;per month")]
    [InlineData("Quarterly rate", "4.5")]
    [InlineData("Interest rate (p.a.)", "18")]
    [InlineData("Monthly rate", "18% a year")]
    [InlineData("Interest rate (reducing balance)", "18")]
    [InlineData("Penalty rate;Interest rate", "5;18")]
    public void A_rate_is_for_the_period_that_its_words_name(string headings, string cells)
    {
        var loan = Taken($"Term;Principal balance;{headings}", $"12;100000;{cells}", lent: "100000");
        Assert.Equal(RateE4.FromPercent(18), loan.Terms.InterestRate);
        var plan = RepaymentSchedule.Of(new LoanContract(loan.Terms, loan.Amount, loan.Duration), loan.PaidOutOn);
        Assert.InRange(plan.Rows.Sum(row => row.Interest.MinorUnits), 10_013_00, 10_017_00);
    }

    [Theory]
    [InlineData("Principal paid", "9000", "15000 0 0 0")]
    [InlineData("Total principal repaid to date", "9000", "15000 0 0 0")]
    [InlineData("Capital remboursé", "9000", "15000 0 0 0")]
    [InlineData("Capital pagado", "9000", "15000 0 0 0")]
    [InlineData("Capital pago", "9000", "15000 0 0 0")]
    [InlineData("Kapital getilgt", "9000", "15000 0 0 0")]
    [InlineData("Mtaji uliolipwa", "9000", "15000 0 0 0")]
    [InlineData("Principal paid;Principal balance", "2000;12500", "12500 0 0 0")]
    [InlineData("Opening balance;Closing balance", "14500;12500", "12500 0 0 0")]
    [InlineData("Balance b/f;Balance c/f", "14500;12500", "12500 0 0 0")]
    [InlineData("Balance brought forward;Balance", "14500;12500", "12500 0 0 0")]
    [InlineData("Solde initial;Solde final", "14500;12500", "12500 0 0 0")]
    [InlineData("Saldo anterior;Saldo actual", "14500;12500", "12500 0 0 0")]
    [InlineData("Anfangssaldo;Endsaldo", "14500;12500", "12500 0 0 0")]
    [InlineData("Salio la mwanzo;Salio la mwisho", "14500;12500", "12500 0 0 0")]
    [InlineData("Savings balance;Loan balance (Kes)", "14500;12500", "12500 0 0 0")]
    [InlineData("Outstanding loan amount", "12500", "12500 0 0 0")]
    [InlineData("Balance of the loan as at 27 December 2026", "12500", "12500 0 0 0")]
    [InlineData("Principal in arrears;Principal", "2000;12500", "12500 0 0 0")]
    [InlineData("Balance;Principal balance", "12500;12500", "12500 0 0 0")]
    [InlineData("Principal owed;Outstanding principal", "12500;12500", "12500 0 0 0")]
    [InlineData("Principal owed;Fees paid;Penalty waived;Interest paid", "12500;480;50;900", "12500 0 0 0")]
    [InlineData("Principal owed;Processing fee", "12500;0.00", "12500 0 0 0")]
    [InlineData("Principal owed;Processing fee;Fees owed", "12500;480;30", "12500 0 30 0")]
    [InlineData("Principal owed;Interest;Fees;Penalty", "12500;150;30;5", "12500 150 30 5")]
    [InlineData("Capital restant dû;Intérêts dus;Frais payés;Pénalités", "12500;150;30;5", "12500 150 0 5")]
    [InlineData("Saldo de capital;Saldo de intereses;Días de mora", "12500;150;12", "12500 150 0 0")]
    [InlineData("Total outstanding;Interest due", "12650;150", "12500 150 0 0")]
    public void Only_what_is_still_owed_becomes_debt(string headings, string cells, string owed)
    {
        // At a rate of zero, no missing interest is calculated.
        var free = Monthly with { InterestRate = RateE4.Zero };
        var opening = Taken($"Term;{headings}", $"12;{cells}", project: free).Opening;
        Money[] parts = [opening.Principal, opening.Interest, opening.Fee, opening.Penalty];
        Assert.Equal(owed, string.Join(' ', parts.Select(part => part.MinorUnits / 100)));
    }

    [Theory]
    [InlineData("Principal balance;Processing fee", "12500;480", "\"Processing fee\" can mean")]
    [InlineData("Principal balance;Frais de dossier", "12500;480", "\"Fees owed\"")]
    [InlineData("Principal balance;Comisión de apertura", "12500;480", "\"Fees owed\"")]
    [InlineData("Principal balance;Bearbeitungsgebühr", "12500;480", "\"Fees owed\"")]
    [InlineData("Principal balance;Ada ya maombi", "12500;480", "\"Fees owed\"")]
    [InlineData("Principal balance;Total interest", "12500;2400", "\"Interest owed\"")]
    [InlineData("Principal balance;Interest;Interest paid", "12500;2400;900", "\"Interest\" can mean")]
    [InlineData("Principal balance;Penalty;Penalty waived", "12500;200;50", "\"Penalties owed\"")]
    [InlineData("Principal balance;Monthly interest", "12500;1.5", "\"Interest rate per year\"")]
    [InlineData("Principal balance;Rate per 4 weeks", "12500;1.5", "\"Interest rate per year\"")]
    [InlineData("Principal balance ('000)", "12.5", "\"Principal owed\"")]
    [InlineData("Principal frozen", "12500", "\"Principal owed\"")]
    [InlineData("Total;Amount paid", "26400;9000", "\"Total owed\"")]
    [InlineData("Total;Principal paid", "26400;9000", "\"Total owed\"")]
    [InlineData("Balance 2025;Balance 2026", "14500;12500", "can both be meant")]
    [InlineData("Opening balance", "14500", "of an earlier day")]
    [InlineData("Principal waived", "500", "waived or written off")]
    [InlineData("Principal paid;Principal written off", "9000;500", "is not the one that is needed")]
    [InlineData("Principal paid this month", "2000", "Principal owed")]
    public void A_heading_that_leaves_the_meaning_open_is_asked_about(string headings, string cells, string asked) =>
        Assert.Contains(
            asked,
            Assert.Throws<StatementException>(() => List($"Term;{headings}", $"12;{cells}")).Message,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("Term", "12 months", PeriodUnit.Month, 1, 12)]
    [InlineData("Term (years)", "1.5", PeriodUnit.Month, 1, 18)]
    [InlineData("Durée", "2 ans", PeriodUnit.Month, 1, 24)]
    [InlineData("Plazo (meses)", "12", PeriodUnit.Month, 3, 4)]
    [InlineData("Muda", "miezi 12", PeriodUnit.Month, 1, 12)]
    [InlineData("Laufzeit in Wochen", "26", PeriodUnit.Week, 2, 13)]
    [InlineData("Term", "26 weeks", PeriodUnit.Week, 1, 26)]
    [InlineData("Term;Frequency", "26;Weekly", PeriodUnit.Week, 1, 26)]
    [InlineData("Term;Term unit", "2;Years", PeriodUnit.Month, 1, 24)]
    [InlineData("Duration;Duration Type", "3;YEARS", PeriodUnit.Month, 1, 36)]
    [InlineData("Duration;Duration Type;Repayment Frequency", "3;YEARS;MONTHLY", PeriodUnit.Month, 1, 36)]
    [InlineData("No. of instalments;Duration;Duration Type", "36;3;YEARS", PeriodUnit.Month, 1, 36)]
    [InlineData("Maturity date", "2027-06-15", PeriodUnit.Month, 1, 12)]
    [InlineData("Grace period;Instalments paid;Instalment;Term", "2;6;2200;12", PeriodUnit.Month, 1, 12)]
    public void A_term_is_converted_to_the_instalments_of_the_project(
        string headings, string cells, PeriodUnit unit, int every, int instalments)
    {
        var project = Monthly with { PeriodUnit = unit, PeriodEvery = every };
        Assert.Equal(instalments, Taken($"Principal owed;{headings}", $"12500;{cells}", project: project).Duration);
    }

    [Theory]
    [InlineData("Term", "26 weeks", "duration")]
    [InlineData("Term (weeks)", "26", "duration")]
    [InlineData("Weeks", "26", "duration")]
    [InlineData("Durée (semaines)", "26", "duration")]
    [InlineData("Plazo", "26 semanas", "duration")]
    [InlineData("Prazo (dias)", "90", "duration")]
    [InlineData("Laufzeit", "26 Wochen", "duration")]
    [InlineData("Muda (wiki)", "26", "duration")]
    [InlineData("Term", "2 seasons", "duration")]
    [InlineData("Number of quarterly instalments", "4", "duration")]
    [InlineData("Term;Weeks left", "12;10", "left")]
    [InlineData("Term;Repayment frequency", "26;Weekly", "termUnit")]
    [InlineData("Term;Weekly rate", "12;1", "rate")]
    [InlineData("Term;Interest rate", "12;1% per day", "rate")]
    [InlineData("Term;Flat rate", "12;18", "rate")]
    [InlineData("Term;Penalty", "12;50 waived", "penalty")]
    [InlineData("Term;Fees", "12;50 CR", "fee")]
    [InlineData("Instalments;Repayment Cycle", "26;Weekly", "termUnit")]
    [InlineData("Instalments;Repayment Cycle", "12;Bimonthly", "termUnit")]
    [InlineData("Instalments;Repaid every;", "12;2;Weeks", "termUnit")]
    [InlineData("No. of instalments;Term (months)", "26;6", "term")]
    [InlineData("Term;Maturity date", "26;2026-12-14", "endsOn")]
    [InlineData("Term;Currency", "12;USD", "currency")]
    [InlineData("Term;Interest method", "12;Flat", "method")]
    [InlineData("Term;Interest method", "12;Rule of 78", "method")]
    [InlineData("Term;Status", "12;Approved", "status")]
    [InlineData("Term;Status", "12;Not active", "status")]
    [InlineData("Term;Status", "12;In arrears", "status")]
    [InlineData("Term;Days past due", "12;30", "daysLate")]
    [InlineData("Term;Days past due", "12;many", "daysLate")]
    [InlineData("Term;Arrears", "12;20000", "arrears")]
    [InlineData("Term;Remarks", "12;Written off by the board", "row")]
    [InlineData("Term;Written off", "12;Yes", "row")]
    [InlineData("Term;Closed on", "12;2026-11-30", "row")]
    [InlineData("Term;Active", "12;No", "row")]
    [InlineData("Term;Product", "12;Weekly loan", "row")]
    [InlineData("Term;Interest type", "12;Flat rate", "row")]
    [InlineData("Term;Denomination", "12;USD", "row")]
    [InlineData("Term;Classification", "12;Doubtful", "row")]
    [InlineData("Term;Instalments in arrears", "12;3", "row")]
    public void A_row_that_does_not_fit_a_monthly_project_is_refused(string headings, string cells, string field) =>
        Assert.Equal(field, Read(List($"Principal owed;{headings}", $"12500;{cells}"), Monthly).Fault?.Field);

    [Theory]
    [InlineData("Matricule;Montant du prêt;Date d'octroi;Nombre d'échéances;Capital restant dû;Prochaine échéance")]
    [InlineData("Número de socio;Monto;Fecha de desembolso;Cuotas;Capital pendiente;Próximo vencimiento")]
    [InlineData("Número do sócio;Valor do empréstimo;Data de desembolso;Prazo;Saldo devedor;Próximo vencimento")]
    [InlineData("Mitgliedsnummer;Darlehensbetrag;Auszahlungsdatum;Laufzeit;Restschuld;Nächste Fälligkeit")]
    [InlineData("Namba ya mwanachama;Kiasi cha mkopo;Tarehe ya mkopo;Muda;Salio la mkopo;Tarehe ya malipo")]
    [InlineData("Member ID;Principal;Date;No. of instalments;Balance;Due date")]
    public void A_list_is_read_in_six_languages(string headings)
    {
        var list = List($"{headings}\nM-001;24000;2026-06-15;12;12500;2027-01-15");
        var loan = Read(list, Monthly).Loan!;
        Assert.Equal(
            ("M-001", 24_000_00L, 12, 12_500_00L, new DateOnly(2026, 6, 15), new DateOnly(2027, 1, 15)),
            (list.Rows[0]["member"], loan.Amount.MinorUnits, loan.Duration, loan.Opening.Principal.MinorUnits,
                loan.PaidOutOn, loan.Opening.NextDueOn));
    }

    [Fact]
    public void Days_and_people_of_other_kinds_are_not_taken_for_those_of_the_loan()
    {
        var list = List("Guarantor member no;First due date;Repayment start date;Term;Balance",
            "M-009;2026-07-15;2026-07-15;12;12500");
        Assert.Equal(
            [null, null, null, "duration", "balance", "member", "amount", "paidOutOn", "nextDueOn"],
            list.Headings.Select(one => one.Contains));
    }

    [Theory]
    [InlineData("Status;Currency;Interest method", "Active;KSh;Reducing Balance - Equal Installments")]
    [InlineData("Occupation;Residence;Savings frequency;Loan cycle", "Daily;Flat;Weekly;3")]
    [InlineData("Written off;Days late;Arrears;Remarks", "No;0;-;Shop closed on Mondays")]
    [InlineData("Marital status;Fee type;Monthly instalment", "Married;Flat;2100")]
    public void Columns_that_agree_or_are_about_something_else_raise_no_question(string headings, string cells) =>
        Assert.Null(Taken($"Term;Principal owed;{headings}", $"12;12500;{cells}").Warning);

    [Theory]
    [InlineData("Days past due;Next due date", "18400;134;2027-01-15", "2026-08-15 11")]
    [InlineData("Days past due;Next due date", "18400;134;2026-08-15", "2026-08-15 11")]
    [InlineData("Days past due;Next due date", "18400;134;2026-11-15", null)]
    [InlineData("Days past due;Next due date", "18400;0;2026-11-15", null)]
    [InlineData("Principal overdue", "16000;4000", "2026-11-15 8")]
    [InlineData("Principal overdue", "12500;500", "2026-12-15 7")]
    [InlineData("Principal overdue", "12000;", "2027-01-15 6")]
    [InlineData("Principal overdue", "10000;0", "2027-02-15 5")]
    [InlineData("Arrears;Penalty", "16000;4780;500", "2026-11-15 8")]
    public void Arrears_show_the_oldest_unpaid_instalment(string headings, string cells, string? oldest)
    {
        var list = List($"Borrower #;Loan amount;Released Date;Maturity;Interest owed;Principal owed;{headings}\n"
            + $"M-001;24000;2026-06-15;2027-06-15;0;{cells}");
        var opening = Read(list, Monthly with { Type = LoanType.Flat }).Loan?.Opening;
        Assert.Equal(oldest, opening is null ? null : $"{opening.NextDueOn:O} {opening.Instalments}");
    }

    [Theory]
    [InlineData("Principal owed", "18400", "would owe a principal of 12209")]
    [InlineData("Principal owed;Instalment amount", "12500;520", "an instalment of this loan is 2076.64")]
    public void A_row_that_is_far_from_its_own_schedule_gets_a_warning(string headings, string cells, string said) =>
        Assert.Contains(said, Taken($"Term;{headings}", $"12;{cells}").Warning, StringComparison.Ordinal);

    [Fact]
    public void The_template_of_Mifos_is_read_once_it_has_the_columns_that_the_refusal_names()
    {
        const string headings = "Office Name*;Loan Type*;Client/Group Name*;Submitted On*;Disbursed Date;Fund Name;"
            + "Principal*;# of Repayments*;Repaid Every*;;Loan Term*;;Nominal Interest %*;;Amortization*;"
            + "Interest Method*;Interest Calculation Period*;Arrears Tolerance;First Repayment On;Amount Repaid";
        const string cells = "Ahero;Individual;Rose Auma;2026-06-01;2026-06-15;Seed;24000;12;1;Months;12;Months;1.5;"
            + "Per month;Equal installments;Declining Balance;Daily;50;2026-07-15;13200";
        Assert.StartsWith("The headings in line 2 lack \"Next due date\".",
            Assert.Throws<StatementException>(() => List($"Loan balances\n{headings}\n{cells}")).Message,
            StringComparison.Ordinal);
        var list = List($"{headings};Principal owed;Next due date\n{cells};12500;2027-01-15");
        var (loan, fault) = Read(list, Monthly);
        Assert.Null(fault?.Message);
        Assert.Equal(("Rose Auma", 12, RateE4.FromPercent(18)),
            (list.Rows[0]["name"], loan!.Duration, loan.Terms.InterestRate));
    }

    private static ListedLoan Taken(string headings, string cells, string lent = "24000", LoanTerms? project = null)
    {
        var (loan, fault) = Read(List(headings, cells, lent), project ?? Monthly);
        Assert.True(loan is not null, fault?.Message);
        return loan;
    }

    private static (ListedLoan? Loan, ImportFault? Fault) Read(ListFile list, LoanTerms project) =>
        new LoanList(project, Kes, On).Read(list.Rows.Single());

    private static ListFile List(string headings, string cells, string lent = "24000") => List(
        $"{headings};Member number;Loan amount;Date issued;Next due date\n{cells};M-001;{lent};2026-06-15;2027-01-15");

    private static ListFile List(string text) =>
        ListFile.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), LoanList.Form, new StatementHints(Kes, On));
}
