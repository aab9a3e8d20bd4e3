using System.Text.Json;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Erasures;
using Growr.Features.Imports;
using Growr.Features.Payments;
using Growr.Features.Statements;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using Growr.Web.Portals;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

[Collection(nameof(LedgerHouse))]
public sealed class RepaymentImportTests(LedgerHouse house)
{
    internal const string List =
        "Member number,Name,Amount\n12,Amina Otieno,2500\n13,Barasa Wafula,1200\n15,David Kamau,300\n99,A Stranger,400";

    private const string Posted = "1500 1000 1000 0", Nothing = "0 0 0 0";

    [Fact]
    public async Task A_list_pays_the_oldest_debts_holds_the_rest_by_name_and_is_one_line_of_the_statement()
    {
        var payroll = await OpenAsync();
        var (lender, bank) = (payroll.Lender, await payroll.Lender.BalanceAsync(LedgerAccount.Bank));
        var preview = (await payroll.CheckAsync(List)).Transfer!;
        Assert.Equal([("Amina Otieno", Kes("3000")), ("Barasa Wafula", Kes("1000")), ("David Kamau", Kes("0"))],
            preview.Members.Select(member => (member.Borrower.Name, member.Asked)));
        Assert.Equal([("Chebet Rono", Kes("1000"))], preview.Missing.Select(one => (one.Borrower.Name, one.Asked)));
        Assert.Equal(Nothing, await payroll.RepaidAsync());

        var answer = await payroll.PostAsync(List);
        var again = await payroll.PostAsync(List);

        Assert.Equal(("New New New Refused", "Known Known Known Refused"), (OutcomesOf(answer), OutcomesOf(again)));
        Assert.All([preview, answer.Transfer!, again.Transfer!],
            list => Assert.Equal((Kes("4400"), Kes("400")), (list.Total, list.Rest)));
        Assert.Equal(Posted, await payroll.RepaidAsync());
        Assert.Equal([(preview.Members[1].Borrower.Id, Kes("200")), (preview.Members[2].Borrower.Id, Kes("300"))],
            (await lender.AskAsync(new ListHeldMoney())).Items().OrderBy(held => held.Rest.MinorUnits)
            .Select(held => (held.Entry.Facts.MemberId!.Value, held.Rest)));
        Assert.Equal(Kes("400"), Assert.Single((await lender.AskAsync(new ListUndividedTransfers())).Items()).Rest);
        Assert.Equal(bank + Kes("4400"), await lender.BalanceAsync(LedgerAccount.Bank));
        Assert.Equal(Kes("-900"), await lender.BalanceAsync(LedgerAccount.Held));
        var found = await lender.AskAsync(
            new Reconcile($"Date,Amount,Reference\n{payroll.PaidOn:O},4400.00,FT1", Account: PaymentRail.Bank));
        Assert.Equal(ReconciledAs.Matched, Assert.Single(found.Entries).Outcome);
        Assert.DoesNotContain(found.Missing, movement => movement.Proof == "FT1");
    }

    [Fact]
    public async Task A_corrected_row_takes_the_rest_and_a_changed_amount_is_refused()
    {
        var payroll = await OpenAsync();
        await payroll.PostAsync(List);

        var answer = await payroll.PostAsync(List.Replace("99,A Stranger", "14,Chebet Rono").Replace("2500", "2400"));

        Assert.Equal("Refused Known Known New", OutcomesOf(answer));
        Assert.Equal("1500 1000 1000 400", await payroll.RepaidAsync());
        Assert.Empty((await payroll.Lender.AskAsync(new ListUndividedTransfers())).Edges);
    }

    [Fact]
    public async Task A_list_is_not_posted_above_the_money_without_a_sum_or_under_a_used_reference()
    {
        var payroll = await OpenAsync();
        await payroll.Lender.DoAsync(new AddRepayment(payroll.Loans["L-4"], Kes("10"), PaymentRail.Bank, "USED"));
        var transfer = payroll.Transfer;

        await IsRefusedAsync("This list needs 4400.00 KES", List, transfer with { Total = Kes("4399.99") });
        await IsRefusedAsync("This list needs 4000.00 KES", List.Replace("99,A Stranger,", "14,,-"), transfer);
        await IsRefusedAsync("Line 3 leaves it open", List.Replace("1200", "12OO"), transfer);
        await IsRefusedAsync("Line 2 leaves it open", "Member number,Amount\nRemitted,900\n12,500\n13,400", transfer);
        await IsRefusedAsync("No line of this list", "Member number,Amount\n15,300", transfer);
        await IsRefusedAsync("Another payment already has", List, transfer with { Proof = "used" });
        await RefusesAsync(Codes.Validation, payroll.PostAsync(List, transfer with { On = house.Today.AddDays(1) }));
        await RefusesAsync(Codes.NotFound, payroll.PostAsync(List, transfer with { GroupId = "another" }));

        Assert.Equal("0 0 0 10", await payroll.RepaidAsync());
        Assert.Empty((await payroll.Lender.AskAsync(new ListHeldMoney())).Edges);

        async Task IsRefusedAsync(string words, string list, ListedTransfer sent)
        {
            var problem = (await payroll.CheckAsync(list, sent)).Transfer!.Problem!.Message;
            Assert.StartsWith(words, problem, StringComparison.Ordinal);
            var refused = await Assert.ThrowsAsync<RefusedError>(() => payroll.PostAsync(list, sent));
            Assert.Equal(problem, refused.Message);
        }
    }

    [Fact]
    public async Task Under_STRICT_a_second_admin_sends_the_same_list_with_the_same_total()
    {
        var payroll = await OpenAsync();
        var (lender, more) = (payroll.Lender, payroll.Transfer with { Total = Kes("5000") });
        var first = await lender.AdminAsync(by: lender.Operator);
        var own = await lender.AdminAsync(by: first);
        await lender.ChooseAsync(ApprovalPolicy.Strict);

        await RefusesAsync(Codes.IllegalState, payroll.SendAsync(List, null, first));
        await RefusesAsync(Codes.IllegalState, payroll.SendAsync(List, null, first));
        await RefusesAsync(Codes.Forbidden, payroll.SendAsync(List, null, own));
        await RefusesAsync(Codes.Forbidden, payroll.SendAsync(List, null, lender.Agent.Caller));
        await RefusesAsync(Codes.IllegalState, payroll.SendAsync(List, more, lender.SecondAdmin));
        await RefusesAsync(Codes.IllegalState, payroll.SendAsync(List.Replace("15,David Kamau", "14,"), more, first));
        Assert.Equal(new("FT1", payroll.PaidOn, Kes("5000"), house.MonthEnd, first.User, 1020),
            Assert.Single((await lender.AskAsync(new ListRepaymentProposals())).Items()));
        Assert.Equal(Nothing, await payroll.RepaidAsync());

        await RefusesAsync(Codes.IllegalState, payroll.SendAsync(List, more, lender.SecondAdmin));
        Assert.Equal(Kes("1000"), (await payroll.SendAsync(List, more, first)).Transfer!.Rest);

        Assert.Equal(Posted, await payroll.RepaidAsync());
        Assert.Empty((await lender.AskAsync(new ListRepaymentProposals())).Edges);
    }

    [Fact]
    public async Task Two_senders_at_once_finish_a_run_that_has_posted_only_one_of_a_members_parts()
    {
        var payroll = await OpenAsync();
        await payroll.Lender.DoAsync(new AddRepayment(
            payroll.Loans["L-1"], Kes("1500"), PaymentRail.Bank, "FT1", payroll.PaidOn, TransferTotal: Kes("4400")));
        await payroll.Lender.ChooseAsync(ApprovalPolicy.Sole);

        var answers = await Task.WhenAll(payroll.PostAsync(List), payroll.PostAsync(List));

        Assert.Equal(["Known Known Known Refused", "New New New Refused"], answers.Select(OutcomesOf).Order());
        Assert.Equal(Posted, await payroll.RepaidAsync());
        Assert.Equal(Kes("500"), (await payroll.Lender.AskAsync(new GetTransfer(PaymentRail.Bank, "FT1")))!.Held);
    }

    [Fact]
    public async Task Last_months_file_is_posted_again_only_as_a_separate_payment_also_under_the_same_reference()
    {
        var payroll = await OpenAsync();
        await payroll.PostAsync(List);
        await house.PassMonthEndAsync();
        var next = new ListedTransfer("FT1", house.Today) { ReusesReference = true };

        var asked = await Assert.ThrowsAsync<RefusedError>(() => payroll.PostAsync(List, new("FT2", house.Today)));
        await RefusesAsync(Codes.Duplicate, payroll.PostAsync(List, next));
        await RefusesAsync(Codes.Duplicate, payroll.PostAsync(List, new("FT1", house.Today) { IsSeparate = true }));
        Assert.Null((await payroll.CheckAsync(List.Replace("2500", "2501"), next)).Transfer!.Problem);
        await payroll.PostAsync(List, next with { IsSeparate = true });

        Assert.Equal("isSeparate", asked.Refusal.Field);
        Assert.StartsWith($"The transfer \"FT1\" of {payroll.PaidOn:O}", asked.Message, StringComparison.Ordinal);
        Assert.Equal("3000 2000 2000 0", await payroll.RepaidAsync());
        Assert.Equal(Kes("-1800"), await payroll.Lender.BalanceAsync(LedgerAccount.Held));
    }

    [Fact]
    public async Task One_corrected_line_does_not_hide_last_months_file()
    {
        var payroll = await OpenAsync();
        await payroll.Lender.ImportMembersAsync("Member number,Name,Phone\n0099,A Stranger,");
        var list = $"{List}\n14,Chebet Rono,1000";
        await payroll.PostAsync(list.Replace("99,", "98,").Replace("A Stranger", "Nobody"));

        var again = await payroll.CheckAsync(list, new("FT2", house.Today));

        Assert.Equal("isSeparate", again.Transfer!.Problem!.Field);
    }

    [Fact]
    public async Task A_member_is_erased_only_when_nothing_is_held_in_their_name_and_the_entry_stays()
    {
        var stranger = (await OpenAsync()).Group.MemberIds[0];
        var payroll = await OpenAsync();
        var (lender, david) = (payroll.Lender, (await payroll.PostAsync(List)).Transfer!.Members[2].Borrower.Id);
        var held = (await lender.AskAsync(new ListHeldMoney())).Items().Single(one => one.Rest == Kes("300")).Entry;
        var byHand = new ProposeManualEntry(CashEntryKind.Held, PaymentRail.Bank, Kes("400"), "FT1", payroll.PaidOn,
            HeldFor: HeldFor.Savings, MemberId: payroll.Group.MemberIds[0]);
        var payout = new ProposeManualEntry(
            CashEntryKind.HeldPayout, PaymentRail.Bank, Kes("300"), "OUT1", house.Today, HeldKey: held.Key);

        await RefusesAsync(Codes.NotFound, lender.DoAsync(byHand with { MemberId = stranger }));
        await RefusesAsync(Codes.Validation, lender.DoAsync(payout with { MemberId = david }));
        Assert.Equal(byHand.MemberId, (await lender.DoAsync(byHand)).Facts.MemberId);
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new EraseUser(david)));
        await lender.DoAsync(new ConfirmCashEntry((await lender.DoAsync(payout)).Key), lender.SecondAdmin);
        await lender.DoAsync(new EraseUser(david));

        var browser = await PageClient.OfAsync(house.Api, (await lender.AdminAsync(by: lender.Operator)).User);
        (await browser.GetAsync($"office/money/book/{held.Key}")).Says("Name erased");
        (await browser.GetAsync("office/money/others")).Says("Barasa Wafula");
    }

    [Fact]
    public async Task The_route_reads_a_list_as_a_payroll_clerk_saves_it_and_tells_of_every_line()
    {
        var payroll = await OpenAsync();
        var lender = payroll.Lender;
        var browser = await PageClient.OfAsync(house.Api, (await lender.AdminAsync(by: lender.Operator)).User);
        var client = new ApiClient(house.Api.Endpoint, browser.Cookies["__Host-growr"]) { Language = "fr" };
        using var form = new MultipartFormDataContent
        {
            { new StringContent("FT1"), "proof" },
            { new StringContent($"{payroll.PaidOn:O}"), "valueDate" },
            { new StringContent("3,000"), "transferTotal" },
            { new StringContent("Tea estate\r\nLoan no;Deduction\r\n77;1.500,50\r\nTotal;1.500,50"), "file", "a.csv" },
        };

        using var answer = await client.SendAsync(form, to: new(house.Api.Endpoint, "/imports/repayments"));

        var told = JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
        Assert.True(answer.IsSuccessStatusCode, $"{told}");
        Assert.False(told.GetProperty("isDone").GetBoolean());
        Assert.Equal($"{payroll.Loans["0077"]}", told.GetProperty("rows")[0].GetProperty("loanKey").GetString());
        Assert.Contains("Cette ligne", $"{told.GetProperty("rows")[1]}", StringComparison.Ordinal);
        Assert.Contains("1499.50", $"{told.GetProperty("transfer").GetProperty("rest")}", StringComparison.Ordinal);
    }

    private static string OutcomesOf(ImportAnswer answer) =>
        string.Join(' ', answer.Rows.Cast<RepaymentImportRow>().Select(row => row.Outcome));

    private async Task<Payroll> OpenAsync() => await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
}
