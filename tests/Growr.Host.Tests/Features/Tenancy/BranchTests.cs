using System.Globalization;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Imports;
using Growr.Features.Exports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Features.Tenancy.ListedCalls;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Tenancy;

[Collection(nameof(LedgerHouse))]
public sealed class BranchTests(LedgerHouse house)
{
    private const string Members =
        "Member number,Name,Branch\n0012,Amina Otieno,AWASI\n0013,Barasa Wafula,Katito\n0015,David Kamau,Awasi";

    private static readonly string[] Pages =
    [
        "office", "office/loans", "office/people", "office/money", "office/money/payments", "office/groups",
        "office/reports", "office/reports/reach",
    ];

    private Lender Lender => house.Lender;

    [Fact]
    public async Task The_preview_of_a_list_shows_each_members_branch()
    {
        await (await house.FoundAsync()).WithBranchesAsync();
        var browser = await PageClient.OfAsync(house.Api, (await Lender.AdminAsync(by: Lender.Operator)).User);

        var preview = await browser.UploadAsync(
            ImportedOffice.Members, "import", "Name,Phone,Branch\nRose Auma,0733110001,Awasi\nEve Moraa,0733110002,");

        Assert.Equal(["Branch", "Awasi", "Ahero"], ImportedOffice.RowsOf(preview).Select(row => row.Split('|')[3]));
    }

    [Fact]
    public async Task A_list_gives_members_their_branches_and_every_list_can_be_narrowed_to_one()
    {
        var payroll = await OpenAsync();
        await payroll.PostAsync(RepaymentImportTests.List);

        var rows = await Lender.ImportMembersAsync($"{Members}\n0014,Chebet Rono,Nairobi");

        Assert.Equal("Completed Completed Completed Refused", string.Join(' ', rows.Select(row => row.Outcome)));
        Assert.Equal("Amina Otieno moves to the branch \"Awasi\".", rows[0].Warning);
        Assert.Equal(["1 1 0 0 6000", "2 2 2 1 9500", "1 1 1 0 5000"],
            await Task.WhenAll(((int[])[Ahero, Awasi, Katito]).Select(CountsAsync)));
        Assert.Equal([Kes("1000")],
            (await Lender.AskAsync(new ListDeductions(house.MonthEnd, Branch: Ahero))).Edges
            .Select(edge => edge.Node.Amount));
        Assert.All(await Lender.ImportMembersAsync(await Lender.CsvAsync("members", house.Today)),
            row => Assert.Equal(MemberOutcome.Known, row.Outcome));
        await RefusesAsync(Codes.NotFound, Lender.AskAsync(new ListLoans(Branch: 3)));

        async Task<string> CountsAsync(int branch) => string.Join(' ',
            (await Lender.AskAsync(new ListMembers(Type: UserType.Borrower, Branch: branch))).TotalCount,
            (await Lender.AskAsync(new ListLoans(Branch: branch))).TotalCount,
            (await Lender.AskAsync(new ListPayments(Branch: branch))).TotalCount,
            (await Lender.AskAsync(new ListGroups(Branch: branch))).Edges.Count(),
            (await Lender.AskAsync(new GetLendingFigures(Branch: branch)))[0].OutstandingPrincipal.MinorUnits / 100);
    }

    [Fact]
    public async Task A_member_changes_her_branch_and_the_closed_month_stays()
    {
        await OpenAsync();
        var amina = (await Lender.ImportMembersAsync(Members))[0].UserId!.Value;
        await house.PassMonthEndAsync();
        await house.CloseMonthAsync();
        var closed = await ClosedAsync();

        await Lender.DoAsync(new AssignBranch([amina], Katito));

        Assert.Equal(closed, await ClosedAsync());
        Assert.Equal([Kes("6000"), Kes("0"), Kes("18000")], await Task.WhenAll(
            ((int[])[Ahero, Awasi, Katito]).Select(async branch => (await AccountsAsync(branch))
                .GetValueOrDefault(LedgerAccount.Loans.Number, Kes("0")))));

        async Task<string> ClosedAsync() => string.Concat(await Task.WhenAll(
            from name in (string[])["journal", "loans", "payments", "balances", "risk"]
            from branch in (int?[])[null, Awasi, Katito]
            select Lender.CsvAsync(name, house.MonthEnd, branch)));
    }

    [Fact]
    public async Task A_month_that_was_closed_before_there_were_branches_keeps_its_columns()
    {
        await house.FoundAsync();
        await Payroll.OpenAsync(Lender, house.Today);
        await house.PassMonthEndAsync();
        await house.CloseMonthAsync();
        var closed = await ClosedAsync();

        await Lender.WithBranchesAsync();

        Assert.Equal(closed, await ClosedAsync());
        Assert.Contains(",Branch", await Lender.CsvAsync("journal", house.Today));

        Task<string[]> ClosedAsync() =>
            Task.WhenAll(ExportTables.Names.Select(name => Lender.CsvAsync(name, house.MonthEnd)));
    }

    [Fact]
    public async Task The_job_brings_loans_to_the_branch_that_a_crash_has_left_in_the_account()
    {
        var payroll = await OpenAsync();
        var barasa = (await Lender.ImportMembersAsync(Members))[1].UserId!.Value;
        await Lender.Gate.Get<AccountsStore>()
            .DoAsync(db => Branches.SetAsync(db, Lender.Tenant, new() { [barasa] = Awasi }));

        await Lender.Gate.Get<Branches>().RunAsync(Lender.Tenant, default);

        Assert.Equal(Awasi, (await Lender.LoanAsync(payroll.Loans["L-3"])).Branch);
    }

    [Fact]
    public async Task Only_an_admin_gives_her_own_people_to_an_open_branch()
    {
        var stranger = await (await house.FoundAsync()).BorrowerAsync();
        await (await house.FoundAsync()).WithBranchesAsync();
        var agent = Lender.Agent;
        await Lender.DoAsync(new SaveBranch("Katito", Katito, IsClosed: true));

        await RefusesAsync(Codes.NotFound, Lender.DoAsync(new AssignBranch([agent.Id, stranger.Id], Awasi)));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new AssignBranch([agent.Id], Katito)));
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new AssignBranch([agent.Id], Awasi), agent.Caller));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new SaveBranch("Ahero", Ahero, IsClosed: true)));
        Assert.Empty((await Lender.AskAsync(new ListMembers(Branch: Awasi))).Edges);

        var row = Assert.Single(await Lender.ImportMembersAsync("Member number,Name,Phone,Branch\n7,Ann New,,Katito"));
        Assert.Equal(MemberOutcome.Refused, row.Outcome);

        await Lender.DoAsync(new AssignBranch([agent.Id], Awasi));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new SaveBranch("Awasi", Awasi, IsClosed: true)));
        Assert.Equal(Awasi, (await Lender.LoanAsync(await Lender.LendAsync(await Lender.BorrowerAsync()))).Branch);
    }

    [Fact]
    public async Task An_office_without_branches_never_sees_the_word()
    {
        await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        var browser = await PageClient.OfAsync(house.Api, (await Lender.AdminAsync(by: Lender.Operator)).User);

        Assert.All(await TextsAsync(), text => Assert.DoesNotContain("ranch", text, StringComparison.Ordinal));
        await Lender.WithBranchesAsync();
        Assert.All(await TextsAsync("?branch=1"), text => Assert.Contains("ranch", text, StringComparison.Ordinal));

        async Task<List<string>> TextsAsync(string query = "")
        {
            List<string> texts = [await Lender.CsvAsync("journal", house.Today)];
            foreach (var page in Pages)
                texts.Add((await browser.GetAsync(page + query)).Text);
            return texts;
        }
    }

    [Fact, Requires(Need.Tools)]
    public async Task Hledger_gives_each_bank_account_and_each_branch_our_balance()
    {
        var payroll = await OpenAsync();
        await Lender.WithBankAccountsAsync();
        var amina = (await Lender.ImportMembersAsync(Members))[0].UserId!.Value;
        await payroll.PostAsync(RepaymentImportTests.List, payroll.Transfer with { BankAccount = Coop });
        await Lender.DoAsync(new AssignBranch([Lender.Agent.Id], Awasi));
        await Lender.LendAsync(await Lender.BorrowerAsync());
        var wages = await Lender.DoAsync(new ProposeManualEntry(
            CashEntryKind.Expense, PaymentRail.Bank, Kes("900"), "W1", house.Today, BankAccount: Coop, Branch: Katito));
        await Lender.DoAsync(new ConfirmCashEntry(wages.Key), Lender.SecondAdmin);
        await house.PassMonthEndAsync();
        await house.CloseMonthAsync();
        await Lender.DoAsync(new AssignBranch([amina, Lender.Agent.Id], Katito));
        var journal = await Lender.CsvAsync("journal", house.Today);

        foreach (var (branch, name) in ((int?, string)[])[(null, ""), (0, "Ahero"), (1, "Awasi"), (2, "Katito")])
        {
            var theirs = await HledgerAsync(journal, name);
            Assert.Equal((await AccountsAsync(branch)).Where(one => !one.Value.IsZero).ToDictionary(), theirs);
            TestContext.Current.TestOutputHelper!.WriteLine($"hledger, {name}: {string.Join(' ', theirs)}");
        }
        Assert.Equal(Kes("3500"), (await AccountsAsync(branch: null))[Coop]);
    }

    private async Task<Dictionary<int, Money>> AccountsAsync(int? branch) =>
        (await Lender.AskAsync(new GetPeriodReport(house.MonthEnd.AddDays(-20), house.Today, branch)))
        .Currencies.SelectMany(figures => figures.Accounts).ToDictionary(one => one.Account, one => one.Closing);

    // Each line is posted against its entry, so one that does not balance within its branch leaves a balance there.
    private static async Task<Dictionary<int, Money>> HledgerAsync(string journal, string branch)
    {
        using var folder = new TestFolder();
        folder.Write("journal.csv", journal);
        folder.Write("journal.csv.rules", $"""
            skip 1
            fields entry, date, account1, name, amount-in, amount-out
            account2 entry %entry
            description %{journal.Split("\r\n")[0].Split(',').IndexOf("Branch") + 1}

            """);
        var table = await Bash.RunAsync(
            $"hledger -f journal.csv balance desc:^{branch} --no-total -O csv", folder.Path, ("LC_ALL", "C.UTF-8"));
        return table.Trim().Split('\n').Skip(1).Select(row => row.Trim('"').Split("\",\""))
            .ToDictionary(row => int.Parse(row[0], CultureInfo.InvariantCulture), row => Kes(row[1]));
    }

    private async Task<Payroll> OpenAsync()
    {
        await (await house.FoundAsync()).WithBranchesAsync();
        return await Payroll.OpenAsync(Lender, house.Today);
    }
}
