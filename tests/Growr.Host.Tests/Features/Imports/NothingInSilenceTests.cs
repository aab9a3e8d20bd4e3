using Growr.Actors.Common;
using Growr.Features.Erasures;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Imports.SentLists;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

[Collection(nameof(LedgerHouse))]
public sealed class NothingInSilenceTests(LedgerHouse house)
{
    private const string Cards = "withoutPhone=true";

    [Fact]
    public async Task A_member_whose_name_differs_is_asked_about_and_one_with_anothers_name_is_refused()
    {
        var lender = await house.FoundAsync();
        await lender.SendMembersAsync("Member number,Name,Phone|1042,Mary Wanjiku Kamau,0733101042|"
            + "1024,Mary Achieng Otieno,0733101024", Real);
        const string list = "Member number,Name,Limit on guarantees|1024,Mary Wanjiku Kamau,500|1042,Mary Njoroge,700";

        var asked = await lender.SendMembersAsync(list, Real);

        Assert.Equal("REFUSED REFUSED", asked.Outcomes());
        Assert.Null(asked[0]["reason"]!["confirmation"]);
        var key = asked[1]["reason"]!["confirmation"];
        var answered = await lender.SendMembersAsync(list, Real, $"confirmations={key}");
        Assert.Equal("REFUSED COMPLETED", answered.Outcomes());
    }

    [Fact]
    public async Task A_relative_with_a_members_phone_is_not_taken_for_that_member()
    {
        var lender = await house.FoundAsync();
        await lender.SendMembersAsync("Name,Phone|John Otieno,0733102001", Real);
        const string list = "Member number,Name,Phone|77,Mary Otieno,0733102001";

        Assert.Equal("REFUSED", (await lender.SendMembersAsync(list)).Outcomes());
        Assert.Equal("NEW", (await lender.SendMembersAsync(list, Cards)).Outcomes());
    }

    [Fact]
    public async Task The_preview_names_each_member_whom_a_group_does_not_take()
    {
        var lender = await house.FoundAsync();
        await lender.SendMembersAsync("Name,Phone,Group|Rose Auma,0733103001,Mill|Jane Auma,0733103002,", Real);
        var workers = string.Concat(Enumerable.Range(100, 129).Select(one => $"|Member {one},0733103{one},Estate"));

        var rows = await lender.SendMembersAsync(
            $"Name,Phone,Group|Rose Auma,0733103001,Estate|Jane Auma,0733103002,Estate{workers}");

        Assert.Contains("stays in the group \"Mill\"", rows[0].Remark());
        Assert.Equal("KNOWN COMPLETED", rows[..2].Outcomes());
        Assert.Equal(100, rows.Count(row => row["group"] is not null));
        Assert.All(rows[^30..], row => Assert.Contains("is full", row.Remark()));
    }

    [Fact]
    public async Task A_known_members_row_names_each_value_that_is_not_taken()
    {
        var lender = await house.FoundAsync();
        const string head = "Name,Phone,Member since,Email|Rose Auma,0733104001";
        await lender.SendMembersAsync($"{head},2020-01-15,rose@example.com", Real);

        Assert.Equal("", (await lender.SendMembersAsync($"{head},2020-01-15,Rose@example.com"))[0].Remark());
        Assert.Matches(
            "2021-01-15.*auma@example.com",
            (await lender.SendMembersAsync($"{head},2021-01-15,auma@example.com"))[0].Remark());
    }

    [Fact]
    public async Task Of_two_phone_numbers_a_member_keeps_their_own_or_gets_the_first()
    {
        var lender = await house.FoundAsync();
        await lender.SendMembersAsync("Name,Phone|Rose Auma,0733105002", Real);

        var rows = await lender.SendMembersAsync("Name,Phone|Rose Auma,0733105001 / 0733105002|"
            + "Eve Moraa,0733105003 0733105004|Ann Wekesa,0733 105 005 or 0733 105 006");

        Assert.Equal("KNOWN NEW NEW", rows.Outcomes());
        Assert.Equal(["+254733105002", "+254733105003", "+254733105005"], rows.Select(row => $"{row["phone"]}"));
        Assert.All(rows, row => Assert.Contains("has several numbers", row.Remark()));
    }

    [Fact]
    public async Task A_column_that_may_have_the_member_numbers_is_asked_about()
    {
        var lender = await house.FoundAsync();
        await LedgerHouse.RefusesAsync(
            "VALIDATION", lender.SendMembersAsync("M/No.,Name,Phone|0045,Rose Auma,0733106001"));
    }

    [Fact]
    public async Task A_remark_that_a_person_is_no_member_is_asked_about()
    {
        var lender = await house.FoundAsync();
        var rows = await lender.SendMembersAsync(
            "Name,Phone,Remarks|Rose Auma,0733107001,Deceased|Eve Moraa,0733107002,Treasurer");
        Assert.Equal("REFUSED NEW", rows.Outcomes());
    }

    [Fact]
    public async Task No_list_brings_back_an_erased_member_however_it_names_them()
    {
        var lender = await house.FoundAsync();
        const string head = "Member number,Name,Phone";
        const string list =
            $"{head}|0045,Rose Auma,0733108001|,Eve Moraa,0733108002|,Ann Wekesa,|48,Jane Were,0733108004";
        var members = (await lender.SendMembersAsync(list, Real, Cards)).ConvertAll(row => $"{row["userId"]}");
        await lender.DoAsync(new RemoveMember(new(members[1])));
        foreach (var member in members[..3])
            await lender.DoAsync(new EraseUser(new(member)));

        var again = await lender.SendMembersAsync(list, Real, Cards);

        Assert.Equal("REFUSED REFUSED REFUSED KNOWN", again.Outcomes());
        foreach (var row in (string[])["45,Rose Auma,", "45,Rose Ouma,0733108009", ",Auma Rose Akinyi,0733108001",
            $"{members[1][..8]},Eve Moraa,0733108008"])
            Assert.Contains("was erased", (await lender.SendMembersAsync($"{head}|{row}"))[0].Remark());
        Assert.Equal("NEW", (await lender.SendMembersAsync($"{head}|49,Peter Mwangi,0733108001")).Outcomes());
    }

    [Fact]
    public async Task The_preview_of_a_flat_loan_has_the_payoff_of_the_stored_one()
    {
        var (lender, form) = await FlatLenderAsync();
        var list = Loans("1,L-1,120000,90000,16200");

        var preview = (LoanImportRow)(await lender.ImportLoansAsync(list, form)).Rows.Single();
        await lender.ImportLoansAsync(list, form with { IsDryRun = false });

        var stored = await lender.AskAsync(new GetPayoff(preview.LoanKey!.Value));
        Assert.Equal(stored!.Amount, preview.Payoff);
        Assert.True(preview.Payoff < Kes("106200"), $"{preview.Payoff}");
    }

    [Fact]
    public async Task A_list_of_loans_reports_other_balances_rows_without_a_member_and_a_wrong_total()
    {
        var (lender, form) = await FlatLenderAsync();
        await lender.ImportLoansAsync(Loans("1,L-1,120000,90000,16200"), form with { IsDryRun = false });
        var list = Loans("1,L-1,120000,60000,16200", ",L-2,12000,8000,900") + "\nTotal,,132000,90000,17100,,,";

        var rows = await (await lender.ImportLoansAsync(list, form)).WrittenRowsAsync();

        Assert.Equal("KNOWN REFUSED REFUSED", rows.Outcomes());
        Assert.Contains("90000.00 KES", rows[0].Remark());
        Assert.Contains("whose loan", rows[1].Remark());
        Assert.Matches("90000.00 KES.*68000.00 KES", rows[2].Remark());
    }

    private string Loans(params string[] rows) =>
        "Member number,Loan number,Loan amount,Principal owed,Interest owed,Instalments,Paid out on,Next due date"
        + string.Concat(rows.Select(row => $"\n{row},12,{Month.AddMonths(-3):O},{Month.AddMonths(1):O}"));

    private DateOnly Month => house.Today.AddDays(1 - house.Today.Day);

    private async Task<(Lender, ImportForm)> FlatLenderAsync()
    {
        var lender = await house.FoundAsync();
        await lender.SendMembersAsync("Member number,Name,Phone|1,Rose Auma,", Real, Cards);
        var project = await lender.ProjectAsync("Flat", terms => terms with
        {
            Type = LoanType.Flat,
            InterestRate = RateE4.FromPercent(18),
            CashBackRate = default,
            EarlySettlementRebate = EarlySettlementRebate.ProRata,
        });
        return (lender, ImportForm.Of(_ => null) with { ProjectKey = project, On = house.Today });
    }
}
