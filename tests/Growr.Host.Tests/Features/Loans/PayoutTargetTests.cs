using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Loans;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Investing.Deals;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Where a borrower's money goes is known to who pays it out, and to nobody once she is erased.</summary>
public sealed class PayoutTargetTests(LendingHouse house)
{
    [Fact]
    public async Task Who_pays_out_reads_the_phone_that_the_node_has_sealed()
    {
        const string phone = "+254798111001";
        var (borrower, person) = await house.BorrowerAsync("+254726000001");
        var command = new { id = house.NewCommand(), application = await ApplicationAsync(borrower, person, phone) };
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, command), "applyForLoan", "key");
        Assert.Equal(loan, LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, command), "applyForLoan", "key"));        // a repeat says the same
        foreach (var reader in (ApiClient[])[borrower, house.Agent, house.Admin]) Assert.Equal(phone, await TargetAsync(reader, loan));

        await house.SignedAsync(borrower, loan);
        var payment = (await house.Admin.DataAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key facts { rail target } } }""")).GetProperty("addDisbursement");
        Assert.Equal(("MOBILE_MONEY", phone), (LendingHouse.TextOf(payment, "facts", "rail"), LendingHouse.TextOf(payment, "facts", "target")));
        await house.SecondAdmin.DataAsync($$"""mutation { confirmDisbursement(commandId: "{{house.NewCommand()}}", key: "{{LendingHouse.TextOf(payment, "key")}}", proof: "{{house.NewCommand()}}") { status } }""");
        var paid = (await house.Admin.DataAsync($$"""{ loan(key: "{{loan}}") { status disbursement { to { target } } } }""")).GetProperty("loan");
        Assert.Equal(("DISBURSED", phone), (LendingHouse.TextOf(paid, "status"), LendingHouse.TextOf(paid, "disbursement", "to", "target")));
        Assert.DoesNotContain(phone[1..], await KeptAsync(loan), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_opens_it_once_its_borrower_is_erased()
    {
        var (borrower, person) = await house.BorrowerAsync("+254726000002");
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await ApplicationAsync(borrower, person, "+254798111002") }), "applyForLoan", "key");
        await borrower.DataAsync($$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", reason: "changed my mind") { status } }""");
        Assert.Equal("+254798111002", await TargetAsync(house.Admin, loan));
        await borrower.DataAsync($$"""mutation { eraseUser(commandId: "{{house.NewCommand()}}", secret: "{{ApiClient.Pin}}") { userId } }""");
        Assert.Null(await TargetAsync(house.Admin, loan));
    }

    [Fact]
    public async Task One_that_is_too_long_is_refused()
    {
        var (borrower, person) = await house.BorrowerAsync("+254726000003");
        var application = await ApplicationAsync(borrower, person, new string('1', 201));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }));
        var longest = "1" + new string('€', 199);
        application = await ApplicationAsync(borrower, person, longest, "BANK");
        Assert.Equal(longest, await TargetAsync(borrower, LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }), "applyForLoan", "key")));
    }

    [Theory]
    [InlineData(PaymentRail.MobileMoney, " 0722 555-107\n", "+254722555107")]
    [InlineData(PaymentRail.Bank, "de89 3704 0044 0532 0130 00", "DE89370400440532013000")]
    [InlineData(PaymentRail.Bank, "KE-0011-\u200b22\uff13", "KE-0011-223")]
    [InlineData(PaymentRail.Bitcoin, "BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4")]
    [InlineData(PaymentRail.Bitcoin, "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2", "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2")]
    [InlineData(PaymentRail.Lightning, "Amina@Wallet.example", "amina@wallet.example")]
    [InlineData(PaymentRail.Lightning, "LNURL1DP68GURN8GHJ7UM9WFMXJCM99E3K7MF0V9CXJ0M385", "lnurl1dp68gurn8ghj7um9wfmxjcm99e3k7mf0v9cxj0m385")]
    public void A_target_is_kept_as_it_will_be_paid(PaymentRail rail, string typed, string kept) =>
        Assert.Equal(kept, CanonicalTarget.Of(new PayoutTo(rail, typed), "KE")!.Target);

    [Fact]
    public async Task What_cannot_be_paid_or_shows_as_something_else_is_refused_before_the_request_is_used_up()
    {
        var (borrower, person) = await house.BorrowerAsync("+254726000021");
        var application = await ApplicationAsync(borrower, person, "");
        foreach (var rail in (string[])["MOBILE_MONEY", "BANK", "BITCOIN", "LIGHTNING", "ROOTSTOCK"])
            foreach (var target in (string[])["not an address", "07\u202e70155522\u202c", ""])
            {
                application["payoutTo"] = new JsonObject { ["rail"] = rail, ["target"] = target };
                Assert.Equal((rail, target, "VALIDATION"),
                    (rail, target, await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application })));
            }
        application["payoutTo"] = new JsonObject { ["rail"] = "MOBILE_MONEY", ["target"] = "0726000021" };
        await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application });
    }

    [Theory]
    [InlineData("+254726000022", "0726 000 022", "+254726000022")]
    [InlineData("+254726000023", "0770155522", "+254770155522")]
    public async Task The_second_admin_reads_the_number_that_is_paid_whose_it_is_and_what_stands_in_the_way(
        string phone, string typed, string paid)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var application = await ApplicationAsync(borrower, person, typed);
        var loan = LendingHouse.TextOf(
            await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }), "applyForLoan", "key");
        await house.SignedAsync(borrower, loan);
        await house.Admin.DataAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }""");
        var second = PageClient.Of(house.SecondAdmin);
        var page = await second.GetAsync($"office/loans/{loan}");
        page.Says($"Send it to: {paid}");
        Assert.Equal(paid != phone, page.Text.Contains("This is not the borrower's own number.", StringComparison.Ordinal));
        (await second.GetAsync("office/money?as=csv")).Says(paid[1..]);

        await house.Admin.DataAsync($$"""mutation { blockUser(commandId: "{{house.NewCommand()}}", userId: "{{await IdAsync(borrower)}}", reason: "stolen") { id } }""");
        (await second.GetAsync($"office/loans/{loan}")).Says("Do not send this money. The borrower is blocked");
        Assert.DoesNotContain(paid[1..], (await second.GetAsync("office/money?as=csv")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_goes_back_to_the_borrower_of_a_loan_that_her_supplier_got_is_cash()
    {
        var (borrower, person) = await house.BorrowerAsync("+254726000004");
        var application = await ApplicationAsync(borrower, person, "DE00 0000 SUPPLIER", "BANK", await house.ProjectAsync("Seed", disbursementTargets: ["BORROWER", "THIRD_PARTY"]));
        application["payoutTo"]!["receiver"] = "THIRD_PARTY";
        Assert.Equal(("CASH", null), await RefundedToAsync(await OverpaidAsync(borrower, application)));
    }

    [Fact]
    public async Task Money_goes_back_to_her_phone_until_she_has_another_number()
    {
        const string phone = "+254726000005";
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await OverpaidAsync(borrower, await ApplicationAsync(borrower, person, phone));
        Assert.Equal(("MOBILE_MONEY", phone), await RefundedToAsync(loan));

        await GiveNumberAsync(await IdAsync(borrower), "+254726000006");
        Assert.Equal(("CASH", null), await RefundedToAsync(loan));
    }

    [Fact]
    public async Task What_goes_back_is_asked_for_again_with_the_same_answer_after_she_has_another_number()
    {
        const string phone = "+254726000009";
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await OverpaidAsync(borrower, await ApplicationAsync(borrower, person, phone));
        var refund = $$"""mutation { addReturn(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", direction: REFUND, amount: { amount: "100", currency: "KES" }) { key facts { rail target } } }""";
        var first = (await house.Admin.DataAsync(refund)).ToString();
        await GiveNumberAsync(await IdAsync(borrower), "+254726000010");
        Assert.Equal(first, (await house.Admin.DataAsync(refund)).ToString());
    }

    [Theory]
    [InlineData("+254726000011", "+254 726 000 011")]
    [InlineData("+254726000012", "0726-000-012")]
    [InlineData("+254726000013", "00254726000013")]
    public async Task Her_number_is_hers_however_she_wrote_it(string phone, string written)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await OverpaidAsync(borrower, await ApplicationAsync(borrower, person, written));
        // She loses it, and has it back.
        var user = await IdAsync(borrower);
        await GiveNumberAsync(user, phone[..^3] + "9" + phone[^2..]);
        Assert.Equal(("CASH", null), await RefundedToAsync(loan));
        await GiveNumberAsync(user, phone);
        Assert.Equal(("MOBILE_MONEY", phone), await RefundedToAsync(loan));
    }

    [Fact]
    public async Task A_loan_of_before_phones_were_sealed_is_paid_out()
    {
        const string phone = "+254726000014";
        var (borrower, person) = await house.BorrowerAsync(phone);
        var sealedLoan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await ApplicationAsync(borrower, person, phone) }), "applyForLoan", "key");
        await borrower.DataAsync($$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{sealedLoan}}", reason: "once more, as it was") { status } }""");
        var tenant = new TenantId(house.Organization);
        // The project need not have heard of it yet.
        await house.Node.Entities.Send(new ProjectCommands.ReleaseLoan(ProjectGateway.IdOf(tenant, new ProjectKey(house.Project)), new CommandId(house.NewCommand()), ActorId.System, new LoanKey(sealedLoan)));
        var application = (await house.Node.Lending.FindApplication(LendingGateway.IdOf(tenant, new LoanKey(sealedLoan))))!.Application;
        var loan = new LoanKey("before-sealing");
        var applied = new LoanCommands.Apply(LendingGateway.IdOf(tenant, loan), new CommandId("before-sealing"), new ActorId(application.SubjectDid), application with { PayoutTo = application.PayoutTo with { Target = phone } });
        Assert.Null((await house.Node.Lending.Send(applied) as Replies.Refused)?.Refusal);
        await house.SignedAsync(borrower, loan.Value);
        var payment = (await house.Admin.DataAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { facts { target } } }""")).GetProperty("addDisbursement");
        Assert.Equal(phone, LendingHouse.TextOf(payment, "facts", "target"));
    }

    [Fact]
    public async Task No_loan_goes_to_a_phone_that_its_borrower_gave_up_after_she_signed()
    {
        const string phone = "+254726000007";
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await ApplicationAsync(borrower, person, phone) }), "applyForLoan", "key");
        await house.SignedAsync(borrower, loan);
        await GiveNumberAsync(await IdAsync(borrower), "+254726000008");
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }"""));
    }

    private async Task GiveNumberAsync(string user, string phone)
    {
        var asked = await house.Admin.DataAsync($$"""mutation { requestContactChange(commandId: "{{house.NewCommand()}}", userId: "{{user}}", contact: "{{phone}}") { otp } }""");
        await house.Admin.DataAsync($$"""mutation { changeContact(commandId: "{{house.NewCommand()}}", userId: "{{user}}", contact: "{{phone}}", otp: "{{LendingHouse.TextOf(asked, "requestContactChange", "otp")}}") { id } }""");
    }

    private async Task<JsonObject> ApplicationAsync(ApiClient borrower, Person person, string target, string rail = "MOBILE_MONEY", string? project = null)
    {
        var application = JsonSerializer.SerializeToNode(await house.ApplicationAsync(borrower, person, project ?? house.Project))!.AsObject();
        application["payoutTo"] = new JsonObject { ["rail"] = rail, ["target"] = target };
        return application;
    }

    /// <summary>A loan that was paid out, and paid back with more than was owed.</summary>
    private async Task<string> OverpaidAsync(ApiClient borrower, JsonObject application)
    {
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }), "applyForLoan", "key");
        await house.SignedAsync(borrower, loan);
        var payment = LendingHouse.TextOf(await house.Admin.DataAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }"""), "addDisbursement", "key");
        await house.SecondAdmin.DataAsync($$"""mutation { confirmDisbursement(commandId: "{{house.NewCommand()}}", key: "{{payment}}", proof: "{{house.NewCommand()}}") { status } }""");
        await house.Admin.DataAsync($$"""mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", rail: BANK, amount: { amount: "30000", currency: "KES" }, isUnusual: true, proof: "{{house.NewCommand()}}") { key } }""");
        return loan;
    }

    /// <summary>Where a refund would go; it comes to nothing.</summary>
    private async Task<(string Rail, string? Target)> RefundedToAsync(string loan)
    {
        var payment = (await house.Admin.DataAsync($$"""mutation { addReturn(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", direction: REFUND, amount: { amount: "100", currency: "KES" }) { key facts { rail target } } }""")).GetProperty("addReturn");
        await house.Admin.DataAsync($$"""mutation { failPayment(commandId: "{{house.NewCommand()}}", key: "{{LendingHouse.TextOf(payment, "key")}}", reason: "only asked") { status } }""");
        return (LendingHouse.TextOf(payment, "facts", "rail"), payment.GetProperty("facts").GetProperty("target").GetString());
    }

    private static async Task<string?> TargetAsync(ApiClient reader, string loan) =>
        (await reader.DataAsync($$"""{ loan(key: "{{loan}}") { payoutTo { target } } }""")).GetProperty("loan").GetProperty("payoutTo").GetProperty("target").GetString();

    /// <summary>What the loan itself has, and the organization's own books.</summary>
    private async Task<string> KeptAsync(string loan)
    {
        var (tenant, text) = (new TenantId(house.Organization), new StringBuilder());
        text.Append(JsonSerializer.Serialize(await house.Node.Lending.Find(tenant, new LoanKey(loan))));
        foreach (var handle in house.Node.BooksOf(tenant).Handles)
            foreach (var row in handle.Read().Rows()) text.Append(row.Value.ToJsonString());
        Assert.Contains(loan, text.ToString(), StringComparison.Ordinal);
        return text.ToString();
    }
}
