using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Imports;
using Growr.Features.Registers;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>Lists as payroll clerks save them, without a node.</summary>
public sealed class RepaymentListTests
{
    private static readonly DateOnly Today = new(2026, 1, 28);
    private static readonly Currency Shillings = Kes("0").Currency;
    private static readonly PersonEntry Amina = Person("Amina Otieno", "0012");
    private static readonly PersonEntry Barasa = Person("Barasa Wafula", "0013");
    private static readonly LoanKey Old = new("3fa85f64-old"), New = new("7c9e6679-new"), His = new("16fd2706-his");

    private static readonly Dictionary<LoanKey, PersonEntry> Owners =
        new() { [Old] = Amina, [New] = Amina, [His] = Barasa };

    [Theory]
    [InlineData("Member number,Amount|0012,1500|0013,700", "Amina 1500|Barasa 700")]
    [InlineData("TEA ESTATE|January 2026||No;Member No.;Employee name;Deduction (KES)|1;12;OTIENO Amina;1.500,00",
        "Amina 1500")]
    [InlineData("Surname\tFirst name\tEmployer name\tAmount deducted|Otieno\tAmina\tTea Ltd\t1,500.00", "Amina 1500")]
    [InlineData("Phone,Paid|722000012,1500", "Amina 1500")]
    [InlineData("Loan number,Amount|3FA8-5F64,100|77,200|0077,300", "Amina 100|Barasa 200|Barasa 300 !")]
    [InlineData("Member number,Loan number,Amount|12,0077,100|12,L-9,100|12,,100", "nobody 100|nobody 100|Amina 100")]
    [InlineData("Loan number,Name,Amount|0077,Amina Otieno,100|0077,B. Wafula,100", "nobody 100|Barasa 100")]
    [InlineData("Member number,Name,Amount|13,Amina Otieno,100|14,Amina Otieno,100", "nobody 100|nobody 100")]
    [InlineData("Member number,Loan number,Amount|120,,100|12.0,,100|,77.00,100", "Chebet 100|nobody 100|nobody 100")]
    [InlineData("Member number,Last name,Amount|13,Otieno,100", "nobody 100")]
    [InlineData("Member number,Amount|12,1500|12,(200)|12,-100", "Amina 1500|Amina -200 !|Amina -100 !")]
    [InlineData("Name,Amount|Factory|Amina Otieno,100|Subtotal,100|Field|Barasa Wafula,50|,50|Grand total,150",
        "-|Amina 100|-|-|Barasa 50|-|-")]
    [InlineData("Name,Amount|Amina Otieno,100|Barasa Wafula,100|,100|Sam Stranger,300",
        "Amina 100|Barasa 100|?|nobody 300")]
    [InlineData("Name,Amount|Amina Otieno,100|Barasa Wafula,80|,0|,250", "Amina 100|Barasa 80|-|?")]
    [InlineData("Member number,Amount|12,100|13,80|Balance c/f,180|Balance b/f,180", "Amina 100|Barasa 80|?|?")]
    [InlineData("Name,Amount|Amina Otieno,100|Total,100|Less commission,-2|Net payable,98", "Amina 100|-|nobody -2|?")]
    [InlineData("Member number,Amount|12,|13,0|13,-|Prepared by Grace", "-|-|-|-")]
    [InlineData("Member number,Amount|12,1OO|12,USD 5|12,1,500|12,#REF!|12,92233720368547758", "?|?|?|?|?")]
    [InlineData("Member number,Name,Amount|12,Amina Wanjiku,100|12,Amina,100|12,Amina A. Otieno,100",
        "nobody 100|Amina 100|Amina 100 !")]
    [InlineData("ID,Name,Amount|13,Barasa Kiprop,100", "nobody 100")]
    [InlineData("Loan number,Name,Amount|0077,Barasa Kiprop,100", "nobody 100")]
    [InlineData("Member number,Name,Amount|12,Amina Otieno Were,100|15,Amina Otieno,100", "nobody 100|nobody 100")]
    [InlineData("Member number,Phone,Amount|12,0722000013,100|12,0722999999,100|12,0722000012,100",
        "nobody 100|nobody 100|Amina 100")]
    [InlineData("Phone,Amount|0722999999 / 0722000012,100|0722000012 / 0722000013,100", "Amina 100|nobody 100")]
    [InlineData("Member number,Amount,Status|12,100,Not deducted|12,100,On leave|13,100,Deducted|120,100,",
        "?|?|Barasa 100|Chebet 100")]
    [InlineData("Member number,Amount,Type|12,100,SHARES|12,100,Loan insurance|13,100,Loan repayment",
        "?|?|Barasa 100")]
    [InlineData("Member number,Amount,Deduction type|12,100,SHARES|13,100,LOAN", "?|Barasa 100")]
    [InlineData("Member number,Amount,Currency|12,100,USD|12,KES 100,USD|13,100,Ksh", "?|?|Barasa 100")]
    [InlineData("Member number,Amount,Remarks|12,100,not deducted|12,100,Savings|12,100,USD|13,100,March",
        "?|?|?|Barasa 100")]
    public void Every_line_is_somebodys_or_nobodys_or_says_why_it_is_left_out(string list, string expected)
    {
        var rows = Read(list);

        Assert.Equal(expected, string.Join('|', rows.Select(row =>
            row.Outcome == LoanOutcomeOfImport.Ignored ? "-"
            : row.Amount is not { } amount ? "?"
            : $"{row.Borrower?.Name.Split(' ')[0] ?? "nobody"} {amount.MinorUnits / 100}"
                + (row.Warning is null ? "" : " !"))));
        Assert.All(rows, row => Assert.Equal(row.Borrower is null, row.Reason is not null));
    }

    [Fact]
    public void A_total_that_the_lines_do_not_reach_says_so() => Assert.Matches("300.00 KES.*100.00 KES",
        Read("Name,Amount|Amina Otieno,100|Total,300")[1].Reason!.Message);

    [Theory]
    [InlineData("Member number,Amount,Savings|12,100,50", "Savings")]
    [InlineData("Payroll no,Name,Amount|4711,Amina Otieno,100", "Payroll no")]
    [InlineData("Name,Loan balance,Deduction|Amina Otieno,9000,100", "Loan balance")]
    public void Other_figures_are_asked_about(string list, string heading) =>
        Assert.Equal(heading, Assert.Single(FileOf(list).Questions).Heading);

    [Fact]
    public void Two_columns_of_amounts_that_differ_are_asked_about() => Assert.True(
        Assert.Throws<StatementException>(() => FileOf("Name,Amount due,Amount deducted|Amina Otieno,100,80"))
            .Question!.IsBetweenColumns);

    [Fact]
    public void A_run_that_ends_after_any_entry_leaves_exactly_the_others_to_the_next_one()
    {
        var rows = Read("Member number,Loan number,Amount|12,,900|12,7C9E-6679,200|13,,450|12,,-100");
        var whole = PlanOf(rows, [], []);
        Assert.Equal([(Old, Kes("300")), (New, Kes("200")), (His, Kes("400"))],
            whole.NewParts.Select(part => (part.Share.LoanKey, part.Share.Amount)));
        Assert.Equal([(Amina.Id, Kes("500")), (Barasa.Id, Kes("50"))], whole.NewHeld);

        foreach (var done in Enumerable.Range(0, 6))
        {
            var next = PlanOf(rows, whole.NewParts.Take(done), whole.NewHeld.Take(done - 3));

            Assert.Equal(whole.NewParts.Skip(done), next.NewParts);
            Assert.Equal(whole.NewHeld.Skip(done - 3), next.NewHeld);
            Assert.DoesNotContain(next.Rows, row => row.Outcome == LoanOutcomeOfImport.Refused);
        }
    }

    [Fact]
    public void A_correction_that_exceeds_a_members_deduction_refuses_only_their_lines()
    {
        var plan = PlanOf(Read("Member number,Amount|12,100|13,400|12,-150"), [], []);

        Assert.Equal([2, 4],
            plan.Rows.Where(row => row.Outcome == LoanOutcomeOfImport.Refused).Select(row => row.Line));
        Assert.Equal((Kes("350"), Kes("400")), (plan.Sum, plan.NewMoney));
    }

    private static ListPlan PlanOf(
        List<RepaymentImportRow> rows, IEnumerable<(ActorId Member, LoanShare Share)> parts,
        IEnumerable<(ActorId Member, Money Amount)> held)
    {
        LoanDebts[] loans = [Owing(Old, "300"), Owing(New, "100"), Owing(His, "400")];
        var debts = new MemberDebts(
            loans.ToLookup(loan => Owners[loan.Key].Id), parts.ToLookup(part => part.Member, part => part.Share));
        var facts = new CashFacts(CashEntryKind.Held, PaymentRail.Bank, null, Kes("1"), "FT1", Today);
        var entries = held.Select(one => facts with { MemberId = one.Member, Amount = one.Amount });
        return new(rows, debts, entries, Shillings);

        static LoanDebts Owing(LoanKey key, string due) => new(key, [(Today, Kes(due))], Kes("5000"));
    }

    private static List<RepaymentImportRow> Read(string list)
    {
        var loans = new LoanNumbers(numbers =>
        [
            .. from loan in Owners
               where numbers.Any(number => loan.Key == His && number == "0077" || IsShortNumber(number, loan.Key))
               select new NamedLoan(loan.Key, loan.Value, Kes("5000"), Today),
        ]);
        var members = new BorrowerSearch(
            [Amina, Barasa, Person("Chebet Rono", "0120"), Person("Amina Otieno Were", "0015")], "KE",
            Confirmations.None);
        var remarks = new RowRemarks(Confirmations.None, Shillings);
        return [.. FileOf(list).Rows.Select(new RepaymentList(members, loans, remarks, Shillings).Read)];
    }

    private static bool IsShortNumber(string number, LoanKey key) =>
        ShortNumber.KeyStartOf(number) is { } start && key.Value.StartsWith(start, StringComparison.OrdinalIgnoreCase);

    private static ListFile FileOf(string list) => ListFile.Read(
        new MemoryStream(Encoding.UTF8.GetBytes(list.Replace('|', '\n'))), RepaymentList.Form, new(Shillings, Today));

    private static PersonEntry Person(string name, string number) =>
        new(new(number), UserType.Borrower, UserStatus.Active, name, $"+25472200{number}", null, new(default, number))
        {
            Number = number,
        };
}
