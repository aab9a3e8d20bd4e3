using Growr.Features.Registers;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using static Growr.Host.Tests.Web.Portals.Lending.LoanDesk;
using static Growr.Host.Tests.Web.Portals.ShownTable;

namespace Growr.Host.Tests.Web.Portals.Lending;

/// <summary>The office's lists, and the pages of money behind them.</summary>
public sealed class ListTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    [Theory]
    [InlineData("3fa85f64-5717-4562-b3fc-2c963f66afa6", "3FA8-5F64")]
    [InlineData("short", "SHORT")]
    public void A_number_is_the_beginning_of_a_key(string key, string number) =>
        Assert.Equal(number, ShortNumber.Of(key));

    [Fact]
    public async Task A_loan_and_its_member_have_one_number_on_every_page_and_are_found_by_it()
    {
        var desk = await OpenAsync(house);
        var (loan, member) = (ShortNumber.Of(desk.Key), ShortNumber.Of(await desk.Member.IdAsync()));
        var receipt = (await desk.CollectAsync("700")).LinkTo("receipts/");
        Assert.Equal([loan], (await ReadAsync(desk.Agent, "office/loans")).Column("Number"));
        Assert.Equal([member], (await ReadAsync(desk.Agent, "office/people")).Column("Member number"));
        (await desk.Admin.GetAsync(desk.Loan)).Reads($"Loan number {loan}", $"Member number {member}");
        (await desk.Borrower.GetAsync(receipt)).Reads($"Member number {member}", $"Loan number {loan}");
        (await desk.Borrower.GetAsync("my")).Reads($"Loan number {loan}");
        (await desk.Agent.GetAsync("office/round?until=2026-03-12")).Reads("Chebet Koech", loan);
        foreach (var number in (string[])[loan, member, member.ToLowerInvariant(), ShortNumber.Of(receipt[9..])])
        {
            (await desk.Agent.GetAsync($"office/search?q={number}")).Says("Chebet Koech");
            (await PageClient.Of(house.Admin).GetAsync($"office/search?q={number}")).Says("Nothing fits.");
        }
        Assert.Contains(loan, (await desk.Admin.GetAsync("office/loans?as=csv&numbers=yes")).Html);
        Assert.EndsWith(",Loan,Sandbox",
            (await desk.Admin.GetAsync("office/loans?as=csv")).Html.Split('\n')[0].Trim());
    }

    [Fact]
    public async Task Every_figure_of_a_late_portfolio_opens_the_rows_that_add_up_to_it()
    {
        var desk = await OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 2, 14));
        await desk.Sandbox.LentAsync(await desk.Sandbox.BorrowerAsync(NewPhone()));
        await desk.Sandbox.MoveAsync(new(2026, 4, 8));
        await desk.CollectAsync("700");
        var sums = await TodaysRows.AddUpAsync(desk.Admin);
        Assert.Equal(6, sums.Count(sum => sum.Value > 0));
        // The second loan is late too, but not by more than 30 days.
        Assert.Equal(20_000, sums["Principal outstanding"] - sums["Portfolio at risk (PAR 30)"]);
        var running = await ReadAsync(desk.Admin, "office/loans?show=running");
        Assert.Equal(sums["Principal outstanding"], running.SumOf("Principal outstanding"));
        var people = await ReadAsync(desk.Admin, "office/people");
        Assert.Equal("Left to repay, KES", people.Head[^1]);
        Assert.Equal(running.SumOf("Left to repay"), AmountIn(people.Total![^1]));
        Assert.Equal(5, (await TodaysRows.AddUpAsync(desk.Agent)).Count(sum => sum.Value > 0));
        Assert.Equal(7_222 - 700 + 3_611, (await ReadAsync(desk.Admin, "office/loans?show=late")).SumOf("Overdue"));
        Assert.Equal(7_222 - 700, (await ReadAsync(desk.Admin, "office/loans?search=Chebet")).SumOf("Overdue"));
        (await desk.Agent.GetAsync("office")).Reads("last 7 days KES 700", "Up from KES 0 on 1 Apr 2026");
    }

    [Fact]
    public async Task Two_equal_transfers_have_their_own_pages_with_reference_author_and_reversal()
    {
        var desk = await OpenAsync(house);
        await desk.Admin.DoAsync(desk.Loan, "transfer", Transfer("1000", "TWIN-1"));
        var loan = await desk.Second.DoAsync(
            desk.Loan, "transfer", [.. Transfer("1000", "TWIN-2"), "unusual=yes", "asked=1000"]);
        loan.Reads("TWIN-1 KES 1,000.00 Receipt Reverse");
        loan.Reads("TWIN-2 KES 1,000.00 Receipt Reverse");
        var page = (await desk.Admin.GetAsync("office/search?q=TWIN-2")).LinkTo(Payments);
        (await desk.Admin.GetAsync(page)).Reads("Money in KES 1,000.00", "Day 12 Jan 2026", "Reference TWIN-2",
            "Borrower Chebet Koech", "Entered by Baraka", "Reverse this payment");
        (await desk.Agent.GetAsync(page)).Omits("Reverse this payment");
        Assert.Equal(404, (await PageClient.Of(house.Admin).GetAsync(page)).Status);
        await desk.Admin.DoAsync(page, "reverse", "reason=Twice", "enteredWrongly=no");
        (await desk.Second.DoAsync(page, "reverse:")).Reads("Repayment (reversed)");
        var all = await ReadAsync(desk.Admin, "office/money/payments?sort=Amount");
        Assert.Equal(["+1,000.00", "−20,000.00"], all.Column("Amount"));
        Assert.Equal(("TWIN-1", -19_000), (all.Column("Reference")[0], all.SumOf("Amount")));
    }

    [Fact]
    public async Task Each_cash_box_has_its_own_book_and_an_agent_reads_no_other()
    {
        var desk = await OpenAsync(house);
        await desk.Admin.DoAsync("office/money/withdrawal", "withdraw", "amount=25000", "reference=CHQ-1");
        await desk.CollectAsync("700");
        await desk.Agent.DoAsync("office/money", "deposit:", "amount=500", "reference=SLIP-1");
        var own = await ReadAsync(desk.Agent, "office/money/box");
        Assert.Equal(["SLIP-1", "Chebet Koech"], own.Column("Borrower or reference"));
        Assert.Equal(["200.00", "700.00"], own.Column("Balance"));
        Assert.Equal(["5,000.00", "25,000.00"], (await ReadAsync(desk.Admin, "office/money/box")).Column("Balance"));
        (await desk.Admin.GetAsync("office/money")).Reads("Cash of the office KES 5,000.00", "bank KES 200.00");

        var slip = (await desk.Admin.GetAsync("office/search?q=SLIP-1")).LinkTo("office/money/book/");
        (await desk.Admin.DoAsync(slip, "reverse", "reason=Mistyped")).Reads("Reference SLIP-1", "Entered by Some One");
        await desk.Second.DoAsync(slip, "confirm:");
        Assert.Equal(["700.00"], (await ReadAsync(desk.Agent, "office/money/box")).Column("Balance"));
        await desk.Sandbox.DoAsync("receiveCash", $$"""
            agentId: "{{await desk.Sandbox.Agent.IdAsync()}}", amount: { amount: "300", currency: "KES" }
            """, "{ agentId }");
        Assert.Equal("400.00", (await ReadAsync(desk.Agent, "office/money/box")).Column("Balance")[0]);
        Assert.Equal("5,300.00", (await ReadAsync(desk.Admin, "office/money/box")).Column("Balance")[0]);
        var admin = await desk.Sandbox.Admin.IdAsync();
        Assert.Equal(403, (await desk.Agent.GetAsync($"office/money/box?of={admin}")).Status);
        Assert.Equal(404, (await PageClient.Of(house.Admin).GetAsync(slip)).Status);
    }
}
