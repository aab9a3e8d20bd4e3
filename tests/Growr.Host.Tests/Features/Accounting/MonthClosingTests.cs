using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Features.Accounting;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>Who can close which month.</summary>
public sealed class MonthClosingTests(LendingHouse house)
{
    private static readonly DateOnly October = new(2025, 10, 1);

    [Fact]
    public async Task Two_persons_close_months_that_are_over_in_order_and_for_good()
    {
        var lender = await LenderAsync();
        await RefusesAsync(Codes.Validation, lender.DoAsync(new ProposeMonthClosing(house.Clock.Today)));
        var twice = await Task.WhenAll(Enumerable.Range(0, 2)
            .Select(_ => house.Gate.DoAsync(lender.Admin, "double-click", new ProposeMonthClosing(October))));
        var proposal = Assert.Single(await lender.AskAsync(new ListMonthsToConfirm()));
        Assert.Equal([proposal, proposal], twice);
        var (confirm, puppet) = (new ConfirmMonthClosing(proposal.Id), await lender.AdminAsync(lender.Admin));
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new ProposeMonthClosing(October.AddMonths(1))));
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(confirm));
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(confirm, puppet));
        await RefusesAsync(Codes.NotFound, (await LenderAsync()).DoAsync(confirm));
        await lender.DoAsync(new ConfirmAdmin(puppet.User), lender.Operator);
        Assert.Equal(puppet.User, (await lender.DoAsync(confirm, puppet)).ClosedBy);
        Assert.Empty(await lender.AskAsync(new ListMonthsToConfirm()));
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new RejectMonthClosing(proposal.Id)));
        foreach (var months in (int[])[-1, 0, 2])
            await RefusesAsync(Codes.IllegalState, lender.DoAsync(new ProposeMonthClosing(October.AddMonths(months))));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_public_book_has_the_hash_of_a_closed_month(bool isCutShort)
    {
        var (lender, job) = (await LenderAsync(), house.Gate.Get<MonthHashes>());
        var id = (await lender.DoAsync(new ProposeMonthClosing(October))).Id;
        await job.RunNowAsync(lender.Tenant);
        Assert.Null((await house.Node.Dates.FindAsync(lender.Tenant))!.RecordedMonth);
        if (isCutShort)
        {
            await house.Gate.Get<AccountsStore>().DoAsync(async db =>
                (await Months.Of(db, lender.Tenant).SingleAsync()).ClosedBy = "second");
            Assert.Contains(lender.Tenant, await job.FindAsync());
        }
        await (isCutShort
            ? job.RunNowAsync(lender.Tenant)
            : lender.DoAsync(new ConfirmMonthClosing(id), lender.SecondAdmin));

        var books = house.Node.BooksOf(lender.Tenant);
        await books.CaughtUpAsync();
        var (key, row) = Assert.Single(books.Read("projects", isPublic: true).Rows("c/"));
        var report = JsonNode.Parse((await house.Gate.Get<Months>().ReportAsync(lender.Tenant, October))!);
        var hash = SHA256.HashData(CanonicalJson.Bytes(new() { ["id"] = id, ["report"] = report }));
        Assert.Equal(("c/2025-10", Convert.ToHexStringLower(hash)), (key, (string?)row["hash"]));
    }

    [Fact]
    public async Task A_rejected_month_takes_what_came_meanwhile_and_its_old_figures_cannot_be_confirmed()
    {
        var lender = await LenderAsync();
        var old = await lender.DoAsync(new ProposeMonthClosing(October));
        Assert.False(await (await LenderAsync()).DoAsync(new RejectMonthClosing(old.Id)));
        await WithdrawAsync(lender, Lender.Kes("700"), "CHQ-1");
        Assert.Equal(new DateOnly(2025, 11, 30), Assert.Single(await lender.JournalAsync()).On);
        Assert.True(await lender.DoAsync(new RejectMonthClosing(old.Id), lender.SecondAdmin));
        await lender.DoAsync(new ProposeMonthClosing(October));
        Assert.Equal(October, Assert.Single(await lender.JournalAsync()).On);
        await RefusesAsync(Codes.NotFound, lender.DoAsync(new ConfirmMonthClosing(old.Id), lender.SecondAdmin));
    }

    [Fact]
    public async Task Each_currency_has_statements_of_its_own()
    {
        var lender = await LenderAsync();
        await WithdrawAsync(lender, new(900, Currency.Parse("EUR")), "CHQ-2");
        await WithdrawAsync(lender, Lender.Kes("700"), "CHQ-3");
        await lender.DoAsync(new ProposeMonthClosing(October));
        var report = await lender.AskAsync(new GetPeriodReport(October, BookingCalendar.EndOfMonth(October)));
        Assert.Equal(["700.00 KES", "9.00 EUR"], report.Currencies.Select(one => $"{one.Accounts[0].Closing}"));
    }

    [Theory]
    [InlineData("""{ periodReport(from: "2026-01-01", until: "2026-01-31") { until } }""")]
    [InlineData("{ monthClosings { id } }")]
    [InlineData("""mutation { proposeMonthClosing(commandId: "m", month: "2025-12-01") { id } }""")]
    public async Task Only_admins_see_and_close_months(string document)
    {
        Assert.Equal(Codes.Forbidden, await house.Agent.CodeAsync(document));
        Assert.Equal(Codes.Forbidden, await house.Investor.CodeAsync(document));
        Assert.Equal(Codes.Forbidden, await house.Operator.CodeAsync(document));
    }

    [Fact]
    public async Task A_count_that_takes_too_long_goes_on_and_is_fetched_once()
    {
        using var work = new LongWork<int>(TimeProvider.System, TimeSpan.Zero);
        var (count, tenant) = (new TaskCompletionSource<int>(), new TenantId("t"));
        for (var name = 0; name < 8; name++)
            await RefusesAsync(Codes.Timeout, work.AwaitAsync(tenant, $"{name}", _ => count.Task));
        await RefusesAsync(Codes.RateLimited, work.AwaitAsync(tenant, "more", _ => count.Task));
        await RefusesAsync(Codes.Timeout, work.AwaitAsync(new("other"), "more", _ => count.Task));
        count.SetResult(7);
        await work.StopAsync();
        Assert.Equal(7, await work.AwaitAsync(tenant, "0", _ => Task.FromResult(8)));
        await RefusesAsync(Codes.Timeout, work.AwaitAsync(tenant, "0", _ => new TaskCompletionSource<int>().Task));
    }

    private async Task<Lender> LenderAsync() =>
        new(house.Gate, new((await house.OrganizationAsync($"Months{house.NewCommand()}", policy: "STRICT")).Id));

    private static async Task WithdrawAsync(Lender lender, Money amount, string cheque)
    {
        var cash = await lender.DoAsync(new WithdrawCash(amount, cheque, October));
        await lender.DoAsync(new ConfirmCashEntry(cash.ProposalId!), lender.SecondAdmin);
    }

    private static async Task RefusesAsync(string code, Task asked) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RefusedError>(() => asked)).Refusal.Code);
}
