using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

[Slow]
public sealed class OfficeCashTests : IAsyncLifetime
{
    private static readonly string[] Alone = ["approval.reason=Counted", $"password={ApiClient.Password}"];

    private readonly WalletHouse _house = new();
    private WalletOffice _office = null!;
    private Scene _scene = null!;
    private PageClient _admin = null!, _borrower = null!;
    private LoanKey _loan;
    private Member _member = null!;

    private Lender Lender => _office.Lender;

    private string Page => $"office/loans/{_loan}";

    public async ValueTask InitializeAsync()
    {
        _office = await _house.OfficeAsync("KES");
        _scene = await new Scene(new(), _house.Portal, Lender).OpenAsync();
        (_loan, _member) = await _office.SignedAsync(6_000, new(PaymentRail.Cash, null));
        _admin = await _scene.BrowserAsync();
        _borrower = await _scene.BrowserAsync(_member.Caller);
    }

    public ValueTask DisposeAsync() => _house.DisposeAsync();

    [Fact]
    public async Task A_payout_asks_for_the_cash_that_the_box_lacks_and_draws_it_once()
    {
        await Lender.DoAsync(new WithdrawCash(Kes("1000"), "CASH-0"));
        var page = await _admin.GetAsync(Page);
        page.Says("lacks KES 5,000.00");
        Assert.Equal(422, (await _admin.PostAsync(Page, NewOffice.Whole(page, "payout"))).Status);
        (await _admin.PostAsync(Page, NewOffice.Whole(page, "payout", "reference=CASH-1", "amount=50000")))
            .Says("This is more than the payout.");
        var form = NewOffice.Whole(page, "payout", "reference=CASH-1");
        Assert.Equal(303, (await _admin.PostAsync(Page, form)).Status);
        Assert.Equal(303, (await _admin.PostAsync(Page, form)).Status);
        await HoldsAsync("6000");

        // That cash is promised to the first borrower.
        var (second, _) = await _office.SignedAsync(4_000, new(PaymentRail.Cash, null));
        (await _admin.GetAsync($"office/loans/{second}")).Says("lacks KES 4,000.00");
        await Lender.DoAsync(new WithdrawCash(Kes("4000"), "CASH-2"));
        (await _admin.GetAsync($"office/loans/{second}")).Omits("Where does the cash come from?");
    }

    [Fact]
    public async Task A_withdrawal_must_cover_what_the_box_lacks_for_a_payout() =>
        (await _admin.PostAsync(Page, "payout", "cashFrom=bank", "amount=600", "reference=SLIP-600"))
        .Says("This does not cover the KES 6,000.00 that the cash box lacks.");

    [Fact]
    public async Task A_sole_admin_takes_returns_and_banks_cash_in_the_box_of_the_office()
    {
        await _admin.DoAsync(Page, "payout", "cashFrom=later");
        await _borrower.DoAsync("my", "confirm:");
        (await _admin.GetAsync("office")).Says("Enter where KES 6,000.00 of the office's cash came from");
        await IsForbiddenAsync(_scene.Admin);
        await Lender.ChooseAsync(ApprovalPolicy.Sole);
        await IsForbiddenAsync(Lender.Agent.Caller);

        var mistyped = LoanDesk.PaymentOf((await TakeAsync("amount=700")).LinkTo("receipts/"));
        await HoldsAsync("-5300");
        await _admin.DoAsync(mistyped, "reverse", "reason=Mistyped", "enteredWrongly=no");
        await _admin.DoAsync(Page, "reverse:", Alone);
        await HoldsAsync("-6000");
        await TakeAsync("amount=6400", "asked=6400", "aboveOwed=yes");
        await _admin.DoAsync(Page, "refund", "amount=100");
        await _admin.DoAsync(Page, "confirm:", [$"code={(await _borrower.GetAsync("my")).Code}", .. Alone]);
        await HoldsAsync("300");
        await Lender.DoAsync(new DepositOfficeCash(Kes("300"), "SLIP-1"));
        await HoldsAsync("0");
    }

    [Fact]
    public async Task A_refund_comes_from_the_office_unless_whoever_hands_it_over_holds_enough()
    {
        await Lender.DoAsync(new WithdrawCash(Kes("7000"), "CASH-0"));
        await _admin.DoAsync(Page, "payout");
        await _borrower.DoAsync("my", "confirm:");
        // An agent refunds only money that cannot bounce.
        var paid = await Lender.DoAsync(new AddRepayment(_loan, Kes("7000"), PaymentRail.Rootstock, "PAYOFF1"));
        await Lender.DoAsync(new ConfirmRepayment(paid.Key, Proof: "PAYOFF1"), Lender.SecondAdmin);
        var agent = Lender.Agent.Caller;
        var browser = await _scene.BrowserAsync(agent);
        (await RefundAsync("100")).Says("KES 100.00 was paid back from the cash box of the office.");
        await HoldsAsync("900");

        var other = await Lender.BorrowerAsync();
        var loan = await Lender.LendAsync(other, _office.Project);
        var cash = await Lender.DoAsync(new RequestPaymentCode(loan, Kes("50")), agent);
        await Lender.DoAsync(new ConfirmRepayment(cash.Key, await Lender.WaitingCodeAsync(other)), agent);
        (await RefundAsync("30")).Omits("cash box of the office");
        Assert.Equal(Kes("20"), Assert.Single((await Lender.AskAsync(new ListCashFloats())).Edges).Node.Held);

        // A program that forbids the office's cash can overdraw its own box, and Money then says so.
        var refund = await Lender.DoAsync(new AddReturn(_loan, PaymentDirection.Refund, Kes("25")), _scene.Admin);
        var code = await Lender.WaitingCodeAsync(_member);
        await Lender.DoAsync(new ConfirmReturn(refund.Key, code, MayUseOfficeCash: false), agent);
        (await _admin.GetAsync("office/money")).Says("has handed out KES 5.00 more than they held.");

        async Task<PageClient.Shown> RefundAsync(string amount)
        {
            (await _admin.DoAsync(Page, "refund", $"amount={amount}")).Omits("confirms it on their phone");
            return await browser.DoAsync(Page, "confirm:", $"code={await Lender.WaitingCodeAsync(_member)}");
        }
    }

    [Fact]
    public async Task A_top_up_is_one_line_with_the_cash_that_left()
    {
        await Lender.DoAsync(new WithdrawCash(Kes("20000"), "CASH-0"));
        await _admin.DoAsync(Page, "payout");
        await _borrower.DoAsync("my", "confirm:");
        await Lender.DoAsync(new AddRepayment(_loan, Kes("2000"), PaymentRail.Bank, "PART01"));
        var (next, _) = await _office.SignedAsync(9_000, new(PaymentRail.Cash, null), _member, isTopUp: true);
        var payout = await Lender.DoAsync(new AddDisbursement(next, Settles: _loan), _scene.Admin);
        await _borrower.DoAsync("my", "confirm:");
        var left = (await Lender.AskAsync(new GetPayment(payout.Key)))!.Facts.Net();
        Assert.InRange(left.MinorUnits, 400_000, 500_000);
        var lines = (await Lender.AskAsync(new ListCashBoxLines())).Edges.Select(edge => edge.Node).ToList();
        Assert.Equal([Kes("-6000"), -left, Kes("20000")], lines.Select(line => line.Amount).Order());
        Assert.Equal(Kes("14000") - left, lines[0].Balance);
        var money = await _admin.GetAsync("office/money");
        money.Says("Kept back from a top-up");
        money.Says($"Top-up, of which KES {left.MinorUnits / 100m:N2} was paid out");
    }

    [Fact]
    public async Task An_account_with_a_reset_PIN_is_not_the_second_person_of_a_payout()
    {
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        var payout = await Lender.DoAsync(new AddDisbursement(_loan), _scene.Admin);
        var confirm = new ConfirmDisbursement(payout.Key, Code: (await _borrower.GetAsync("my")).Code);
        foreach (var person in (Member[])[_member, Lender.Agent])
        {
            var reset = await Lender.DoAsync(new ResetPIN(person.Phone), _scene.Admin);
            await Lender.DoAsync(new SetPIN(person.Phone, reset.Otp!, "739154"), Caller.Public);
            var refused = await Assert.ThrowsAsync<RefusedError>(() => Lender.DoAsync(confirm, person.Caller));
            Assert.StartsWith("Your PIN or number was reset", refused.Message, StringComparison.Ordinal);
        }
        await Lender.DoAsync(confirm, Lender.SecondAdmin);
        await HoldsAsync("-6000");
    }

    private async Task<PageClient.Shown> TakeAsync(params string[] fields)
    {
        await _admin.DoAsync(Page, "cash", fields);
        return await _admin.DoAsync(Page, "confirm:", $"code={(await _borrower.GetAsync("my")).Code}");
    }

    private async Task HoldsAsync(string amount)
    {
        var lines = (await Lender.AskAsync(new ListCashBoxLines())).Edges.Select(edge => edge.Node).ToList();
        Assert.Equal($"{amount}.00", lines[0].Balance.ToDecimalString());
        Assert.Equal(lines[0].Balance.MinorUnits, lines.Sum(line => line.Amount.MinorUnits));
        Assert.Empty((await Lender.AskAsync(new ListCashFloats())).Edges);
    }

    private async Task IsForbiddenAsync(Caller collector)
    {
        var request = new RequestPaymentCode(_loan, Kes("100"), IsOfficeCash: true);
        var refused = await Assert.ThrowsAsync<RefusedError>(() => Lender.DoAsync(request, collector));
        Assert.StartsWith("Only an admin who works alone", refused.Message, StringComparison.Ordinal);
    }
}
