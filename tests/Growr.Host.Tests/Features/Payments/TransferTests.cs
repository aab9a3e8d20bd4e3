using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Features.Statements;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

public sealed class TransferTests
{
    [Fact]
    public async Task The_office_is_told_what_a_bounce_before_a_top_up_leaves_on_the_earlier_loan()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var scene = await new Scene(new(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var lender = scene.Lender;
        var member = await lender.BorrowerAsync();
        var earlier = await scene.LendAsync(member);
        var paid = await lender.DoAsync(new AddRepayment(earlier, Kes("2000"), PaymentRail.Bank, "CHEQUE1"));
        var whole = await lender.WaitingPayoutAsync(member, isTopUp: true);
        await lender.DoAsync(new FailPayment(whole.Key, "It is a top-up"));
        await lender.DoAsync(new AddDisbursement(whole.Facts.LoanKey, Settles: earlier));
        await lender.ReverseAsync(paid.Key, enteredWrongly: false);
        var payout = (await lender.LoanAsync(whole.Facts.LoanKey)).PayoutUnderWay;

        var browser = await scene.BrowserAsync();
        var page = await browser.DoAsync($"office/loans/{whole.Facts.LoanKey}", $"confirm:{payout}",
            "proof=TOPUP1", $"valueDate={scene.Today:O}");

        page.Says("The earlier loan still owes");
    }

    [Fact]
    public async Task A_top_up_must_exceed_the_payoff_and_settles_it_also_days_after_its_order()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var scene = await new Scene(new(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var lender = scene.Lender;
        var member = await lender.BorrowerAsync();
        var earlier = await scene.LendAsync(member);
        var request = await lender.DoAsync(new CreatePresentationRequest(lender.Project), member.Caller);
        var shown = await lender.DoAsync(new CreateVCPresentation(request.Id), member.Caller);
        var tooSmall = new ApplyForLoan(new()
        {
            ProjectKey = lender.Project,
            Amount = Kes("5000"),
            Duration = 3,
            RequestId = new(request.Id),
            Presentations = shown.Presentations,
            PayoutTo = new(PaymentRail.Cash, null),
            IsTopUp = true,
        });
        var refusal = await lender.RefusalAsync(tooSmall, member.Caller);
        Assert.Contains("must pay out more", refusal.Message + string.Concat(refusal.Reasons));
        await lender.DoAsync(new AddRepayment(earlier, Kes("1000"), PaymentRail.Bank, "CHEQUE1"));
        var whole = await lender.WaitingPayoutAsync(member, isTopUp: true);
        await lender.DoAsync(new FailPayment(whole.Key, "It is a top-up"));
        var payout = await lender.DoAsync(new AddDisbursement(whole.Facts.LoanKey, Settles: earlier));
        await node.PassAsync(days: 35);

        await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "TOPUP1"), lender.SecondAdmin);

        Assert.NotEqual(payout.Facts.On, (await lender.LoanAsync(whole.Facts.LoanKey)).StartDate);
        Assert.Equal(LoanStatus.Repaid, (await lender.LoanAsync(earlier)).Status);
        var page = await (await scene.BrowserAsync()).GetAsync($"office/loans/{whole.Facts.LoanKey}");
        page.Says("settle an earlier loan, and");
    }

    [Fact]
    public async Task The_office_divides_a_transfer_and_tops_up_a_late_loan()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var scene = await new Scene(walk, node, await FoundAsync(node.Api.Gate)).OpenAsync();
        await DivideAsync(scene);
        await PayOutJointlyAsync(scene);
        await HoldAsync(scene);
        await TopUpAsync(scene);
    }

    private static async Task DivideAsync(Scene scene)
    {
        var lender = scene.Lender;
        Member[] members = [await lender.BorrowerAsync(), await lender.BorrowerAsync("Amina Otieno")];
        LoanKey[] loans = [await scene.LendAsync(members[0]), await scene.LendAsync(members[1])];
        var group = await lender.DoAsync(new SaveGroup(new("Umoja", lender.Agent.Id, [members[0].Id, members[1].Id])));
        var due = (await lender.LoanAsync(loans[0])).NextDue!.Amount;
        var browser = await scene.BrowserAsync();
        var page = $"office/money/transfer?group={group.Id}&rail=Bank&proof=FT2601";
        (await browser.PostAsync(page, "divide", "rail=Bank", "proof=FT2601", "transferTotal=100",
            $"valueDate={scene.Today:O}", $"part-{loans[0]}=60", $"part-{loans[1]}=60")).Says("add up to");
        var searched = await browser.PostAsync("office/money/transfer?search=Amina", "divide", "proof=FT2601",
            "transferTotal=100", $"part-{loans[1]}=61", "tryOut=yes", $"search={members[0].Phone}");
        var kept = ShownForm.In(searched.Html).Single(form => form.Kind == "divide");
        Assert.Equal(["FT2601", "100", "61", ""],
            ((string[])["proof", "transferTotal", $"part-{loans[1]}", $"part-{loans[0]}"])
            .Select(name => kept.Inputs.Single(input => input.Name == name).Value ?? ""));

        await scene.SendAsync(scene.Admin, page, "divide", "transferTotal=42400", $"part-{loans[1]}=0");

        Assert.Equal(due, (await lender.LoanAsync(loans[0])).RepaidAmount);
        var inbox = await browser.GetAsync("office/inbox");
        inbox.Says("is not divided yet: FT2601");
        var listed = inbox.LinkTo("office/money/transfer");
        await scene.SendAsync(
            scene.Admin, listed, "total", $"transferTotal={(due + due).ToDecimalString()}", "reason=Mistyped");
        await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        var elsewhere = new AddRepayment(loans[1], due, PaymentRail.MobileMoney, "FT2601", TransferTotal: due + due);
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(elsewhere)).Code);
        await scene.SendAsync(scene.Admin, page, "divide");
        Assert.Empty((await lender.AskAsync(new ListUndividedTransfers())).Edges);
        Assert.Equal(ReconciledAs.Matched, await OutcomeAsync(scene, due + due, "FT2601"));
    }

    private static async Task HoldAsync(Scene scene)
    {
        var lender = scene.Lender;
        var member = await lender.BorrowerAsync("Wanjiru Kamau");
        var paid = await lender.LendAsync(member);
        var running = await lender.LendAsync(member);
        await lender.DoAsync(
            new AddRepayment(paid, Kes("6700"), PaymentRail.Bank, "FT2602", TransferTotal: Kes("8220")));
        await scene.SendAsync(scene.Admin, $"office/loans/{paid}", "moveCredit");
        var browser = await scene.BrowserAsync();
        var transfer = (await browser.GetAsync("office/money/others")).LinkTo("office/money/transfer");
        var entry = await scene.SendAsync(
            scene.Admin, (await browser.GetAsync(transfer)).LinkTo("office/money/others?"), "hold", "heldFor=Savings");
        await lender.DoAsync(new ConfirmCashEntry(entry.Split('/')[^1]), lender.SecondAdmin);
        (await browser.GetAsync("office/money")).Says("Of that, held for others");

        await scene.SendAsync(scene.Admin, $"{entry}?search=Wanjiru", "move", "amount=20");
        await scene.SendAsync(scene.Admin, entry, "payOut", "amount=1000", "reference=FT2603");
        await lender.DoAsync(new MoveToLoan(running, Kes("500"), entry.Split('/')[^1]));
        await scene.SendAsync(scene.Admin, $"office/loans/{running}", "confirm");

        Assert.Equal(Kes("1200"), (await lender.LoanAsync(running)).RepaidAmount);
        Assert.Equal(Kes("-1020"), await lender.BalanceAsync(LedgerAccount.Held));
        string[] again = ["rail=Bank", "amount=300", "proof=FT2602", $"valueDate={scene.Today:O}"];
        (await browser.PostAsync($"office/loans/{running}", "transfer", again)).Says("more than once");
        await browser.DoAsync($"office/loans/{running}", "transfer", [.. again, "reusesReference=yes"]);
        var waiting = (await lender.AskAsync(new ListPayments(Waiting: true))).Items();
        var reused = waiting.Single(payment => payment.Facts.Amount == Kes("300"));
        await lender.DoAsync(new ConfirmRepayment(reused.Key, Proof: "FT2602"), lender.SecondAdmin);
        Assert.Equal(Kes("1500"), (await lender.LoanAsync(running)).RepaidAmount);
    }

    private static async Task PayOutJointlyAsync(Scene scene)
    {
        var lender = scene.Lender;
        var first = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
        var second = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
        await scene.SendAsync(
            scene.Admin, $"office/loans/{first.Facts.LoanKey}", "confirm", "proof=BULK1", "transferTotal=12000");
        var confirm = new ConfirmDisbursement(second.Key, Proof: "BULK1", TransferTotal: Kes("21000"));
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(confirm, lender.SecondAdmin)).Code);

        await lender.DoAsync(confirm with { TransferTotal = Kes("12000") }, lender.SecondAdmin);

        Assert.Equal(ReconciledAs.Matched, await OutcomeAsync(scene, Kes("-12000"), "BULK1"));
    }

    private static async Task TopUpAsync(Scene scene)
    {
        var lender = scene.Lender;
        var member = await lender.BorrowerAsync();
        var earlier = await scene.LendAsync(member);
        var strangers = await scene.LendAsync(await lender.BorrowerAsync());
        await scene.Node.PassAsync(days: 35);
        var quote =
            await scene.SendAsync(member.Caller, $"my/offers/{lender.Project}", "quote", "amount=30000", "duration=3");
        var applied = await scene.SendAsync(member.Caller, quote, "apply", "isTopUp=yes", "rail=Cash");
        var loan = new LoanKey(applied.Split('/')[^1]);
        Assert.True((await lender.LoanAsync(loan)).IsTopUp);
        var agreement = await lender.AskAsync(new GetLoanAgreement(loan), member.Caller);
        await lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), member.Caller);
        var payoff = (await lender.AskAsync(new GetPayoff(earlier)))!.Amount;
        var net = Kes($"{(Kes("30000") - payoff).MinorUnits / 100}");
        Assert.Equal("settles", (await lender.RefusalAsync(new AddDisbursement(loan, Settles: strangers))).Field);

        await scene.SendAsync(scene.Admin, $"office/loans/{loan}", "topUp", "cashFrom=later");
        var payout = (await lender.LoanAsync(loan)).PayoutUnderWay!.Value;
        var code = (await lender.AskAsync(new ListMyCodes(), member.Caller)).Single();
        await lender.DoAsync(new ConfirmDisbursement(payout, code.Code), lender.Agent.Caller);

        Assert.Equal(LoanStatus.Repaid, (await lender.LoanAsync(earlier)).Status);
        Assert.Equal(net, code.Amount);
        Assert.Equal(-net, await lender.BalanceAsync(LedgerAccount.Cash));
        Assert.Empty((await lender.AskAsync(new ListCashFloats())).Edges);
        Assert.Equal(Kes("30000"), (await lender.AskAsync(new GetLendingFigures())).Single().Risk.AtRisk);
        var browser = await scene.BrowserAsync();
        Assert.DoesNotContain("Cash collected today", (await browser.GetAsync("office/round")).Text);
        (await browser.GetAsync("office/money/payments?way=Cash")).Reads("Money in KES 0.00", "Kept back from top-ups");
        var alone =
            await lender.RefusalAsync(new ReversePayment(Settlement.KeyOf(payout), "Wrong", EnteredWrongly: false));
        Assert.Equal(Codes.IllegalState, alone.Code);
        await lender.ReverseAsync(payout);
        Assert.Equal(LoanStatus.Disbursed, (await lender.LoanAsync(earlier)).Status);
        (await (await scene.BrowserAsync()).GetAsync("office/inbox")).Says("Enter the payout to Halima Njeri again");
        await scene.SendAsync(scene.Admin, $"office/loans/{loan}", "payout", "cashFrom=later");
        var again = await lender.AskAsync(new GetPayment((await lender.LoanAsync(loan)).PayoutUnderWay!.Value));
        Assert.Equal(net, again!.Facts.Net());
    }

    private static async Task<ReconciledAs> OutcomeAsync(Scene scene, Money amount, string reference)
    {
        var statement = $"Date,Amount,Reference\n{scene.Today:O},{amount.ToDecimalString()},{reference}";
        return (await scene.Lender.AskAsync(new Reconcile(statement))).Entries.Single().Outcome;
    }
}
