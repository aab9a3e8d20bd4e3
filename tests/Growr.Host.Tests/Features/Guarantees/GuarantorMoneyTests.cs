using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Whose the money of a guarantee is, and what the office keeps back for a guarantor.</summary>
public sealed class GuarantorMoneyTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!, _amina = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await (await FoundAsync(_node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        _halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Nothing_goes_back_to_a_borrower_who_owes_the_guarantor_of_another_loan()
    {
        var other = await _lender.LendAsync(_halima, await _lender.ProjectAsync("Plain"));
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _lender.PayOffAsync(other, more: "500");
        await _lender.DemandAsync(loan, _node);
        await _lender.DoAsync(new AddRepayment(loan, Kes("300"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        await _lender.PayOffAsync(loan);

        var refund = new AddReturn(other, PaymentDirection.Refund, Kes("200"));
        Assert.Contains("owes money to a guarantor", (await _lender.RefusalAsync(refund)).Message);
        await _lender.DoAsync(new MoveToLoan(loan, Kes("300"), FromLoanKey: other));

        Assert.Equal(Kes("300"), (await _lender.FiguresAsync(loan)).Refund);
        await _lender.DoAsync(refund);
    }

    [Fact]
    public async Task An_ordered_refund_and_free_collateral_must_stay_once_the_guarantor_of_another_loan_has_paid()
    {
        var other = await _lender.DraftAsync(_halima);
        await _lender.DoAsync(new AddCollateral(other, CollateralKind.Land, "Nyeri/Gatitu/1/23", Kes("9000"),
            _node.Clock.Today, RateE4.FromPercent(50)));
        await _lender.GuaranteeAsync(other, _amina);
        await _lender.PayOutAsync(other, _halima);
        await _lender.PayOffAsync(other, more: "700");
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(34);
        var refund = await _lender.DoAsync(new AddReturn(other, PaymentDirection.Refund, Kes("700")));
        Assert.Null((await _lender.AskAsync(new CheckPayment(refund.Key))).Obstacle);
        Assert.Single(await _lender.AskAsync(new ListCollateral()));

        await _lender.DoAsync(new AddRepayment(loan, Kes("300"), PaymentRail.Bank, "QK1234", Guarantee: 1));

        Assert.Contains("owes money to a guarantor", (await _lender.AskAsync(new CheckPayment(refund.Key))).Obstacle);
        Assert.Empty(await _lender.AskAsync(new ListCollateral()));
        var scene = await new Scene(new(), _node, _lender).OpenAsync();
        var page = await (await scene.BrowserAsync()).GetAsync($"office/loans/{other}");
        Assert.All(["Do not send this money.", "It stays until the guarantors are paid back."], page.Says);
        page.Omits("Hand it back");
        (await (await scene.BrowserAsync()).GetAsync("office/inbox")).Omits("Hand back the collateral");
        await _lender.DoAsync(new ConfirmReturn(refund.Key, Proof: "GONE99"), _lender.SecondAdmin);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(null)]
    public async Task An_ordered_refund_must_stay_once_the_money_for_it_has_bounced(int? guarantee)
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(34);
        if (guarantee is not null)
            await _lender.DoAsync(new AddRepayment(loan, Kes("300"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        await _lender.PayOffAsync(loan, more: "300");
        var order = new AddReturn(
            loan, PaymentDirection.Refund, Kes("300"), Guarantee: guarantee, IsTransfer: guarantee is not null);
        var refund = await _lender.DoAsync(order);
        Assert.Null((await _lender.AskAsync(new CheckPayment(refund.Key))).Obstacle);
        Assert.Contains("of this loan is not finished", (await _lender.RefusalAsync(order)).Message);

        var cheque = (await _lender.LoanAsync(loan)).Payments.Single(payment => payment.Guarantee is null);
        await _lender.ReverseAsync(cheque.PaymentKey, enteredWrongly: false);

        Assert.Matches(@"Only \D*0\.00", (await _lender.AskAsync(new CheckPayment(refund.Key))).Obstacle);
    }

    [Fact]
    public async Task Her_refund_repays_her_own_loan_and_no_other()
    {
        var plain = await _lender.ProjectAsync("Plain");
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _lender.DemandAsync(loan, _node);
        await _lender.DoAsync(new AddRepayment(loan, Kes("300"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        await _lender.PayOffAsync(loan, more: "300");
        var own = await _lender.LendAsync(_amina, plain);
        var strangers = await _lender.LendAsync(await _lender.BorrowerAsync("Beth Akinyi"), plain);

        var move = new MoveToLoan(own, Kes("300"), FromLoanKey: loan);
        Assert.Equal(Codes.Validation, (await _lender.RefusalAsync(move with { LoanKey = strangers })).Code);
        Assert.Equal(Codes.LimitExceeded, (await _lender.RefusalAsync(move with { Amount = Kes("301") })).Code);
        await _lender.DoAsync(move);

        Assert.Equal(Kes("300"), (await _lender.LoanAsync(own)).RepaidAmount);
        Assert.Equal(Kes("0"), (await _lender.FiguresAsync(loan)).Claim);
    }

    [Fact]
    public async Task Her_savings_pay_a_late_instalment_as_hers_without_a_demand()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        var savings = await _lender.DoAsync(new ProposeManualEntry(
            CashEntryKind.Held, PaymentRail.Bank, Kes("20000"), "FT77", _node.Clock.Today, HeldFor: HeldFor.Savings));
        await _lender.DoAsync(new ConfirmCashEntry(savings.Key), _lender.SecondAdmin);
        var move = new MoveToLoan(loan, Kes("3000"), savings.Key, Guarantee: 1);
        Assert.Equal(Codes.IllegalState, (await _lender.RefusalAsync(move)).Code);
        await _node.PassAsync(34);
        Assert.Equal(Codes.Validation, (await _lender.RefusalAsync(move)).Code);
        var due = (await _lender.FiguresAsync(loan)).Payable;

        var scene = await new Scene(new(), _node, _lender).OpenAsync();
        var page = $"office/money/book/{savings.Key}?search=Halima";
        (await (await scene.BrowserAsync()).GetAsync(page)).Says("paid by the guarantor Amina Yusuf");
        await scene.SendAsync(scene.Admin, page, "move", $"loanKey={loan} 1", $"amount={due.ToDecimalString()}");
        var waiting = (await _lender.AskAsync(new ListPayments(Waiting: true))).Items().Single();
        Assert.Equal(scene.Today, waiting.Facts.On);
        await _lender.DoAsync(new ConfirmRepayment(waiting.Key, Proof: "FT77"), _lender.SecondAdmin);

        Assert.Equal((due, 0), ((await _lender.FiguresAsync(loan)).Claim, (await _lender.LoanAsync(loan)).DaysPastDue));
    }

    [Fact, Slow]
    public async Task The_borrowers_record_does_not_count_her_money_as_repaid_by_the_borrower()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(34);
        await _lender.DoAsync(new AddRepayment(loan, Kes("300"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        await _lender.DoAsync(new AddRepayment(loan, Kes("1000"), PaymentRail.Bank, "QK5678"));

        var scene = await new Scene(new(), _node, _lender).OpenAsync();

        (await (await scene.BrowserAsync(_halima.Caller)).GetAsync("my/record")).Reads("You have repaid KES 1,000.00");
    }

    [Fact]
    public async Task Her_savings_pay_what_she_was_asked_for()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        var savings = await _lender.DoAsync(new ProposeManualEntry(
            CashEntryKind.Held, PaymentRail.Bank, Kes("20000"), "FT77", _node.Clock.Today, HeldFor: HeldFor.Savings));
        await _lender.DoAsync(new ConfirmCashEntry(savings.Key), _lender.SecondAdmin);
        await _lender.DemandAsync(loan, _node);
        var asked = (await _lender.FiguresAsync(loan)).Due;
        Assert.True(asked.IsPositive);

        await _lender.DoAsync(new MoveToLoan(loan, asked, savings.Key, Guarantee: 1));
        var waiting = (await _lender.AskAsync(new ListPayments(Waiting: true))).Items().Single();
        await _lender.DoAsync(new ConfirmRepayment(waiting.Key, Proof: "FT77"), _lender.SecondAdmin);

        var hers = await _lender.FiguresAsync(loan);
        Assert.Equal((Kes("0"), asked), (hers.Due, hers.Claim));
    }

    [Fact]
    public async Task A_deposit_pays_her_claim_before_the_rest_goes_back()
    {
        var like = (await _lender.AskAsync(new GetProject(_lender.Project)))!.Offer;
        _lender.Project = (await _lender.DoAsync(new CreateProject(like with
        {
            Name = "Community",
            DebtSharing = DebtSharing.Community,
            LoanTerms = like.LoanTerms with { RiskDepositRate = RateE4.FromPercent(10) },
        }))).Key;
        var own = OwnSource.For(like);
        await _lender.DoAsync(new AddProjectFunding(_lender.Project, own));
        await _lender.DoAsync(new ActivateProject(_lender.Project));
        await _lender.DoAsync(new Fund(_lender.Project,
            new() { SourceId = own.Id, Amount = Kes("9000"), Proof = "OWN123", ValueDate = _node.Clock.Today }));
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(34);
        await _lender.DoAsync(new AddRepayment(loan, Kes("400"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        await _lender.PayOffAsync(loan);
        var move = new MoveToLoan(loan, Kes("400"), FromLoanKey: loan, IsDeposit: true);
        Assert.Contains("Close the project", (await _lender.RefusalAsync(move)).Message);
        await _lender.DoAsync(new CloseProject(_lender.Project, "All is repaid"));

        var rest = new AddReturn(loan, PaymentDirection.DepositReturn, Kes("200"));
        Assert.Contains("owes money to a guarantor", (await _lender.RefusalAsync(rest)).Message);
        var scene = await new Scene(new(), _node, _lender).OpenAsync();
        await scene.SendAsync(scene.Admin, $"office/loans/{loan}", "returnDeposit");

        Assert.Equal(Kes("400"), (await _lender.FiguresAsync(loan)).Refund);
        Assert.Equal(Kes("-200"), await _lender.BalanceAsync(LedgerAccount.Deposits));
        var half = new ReversePayment((await _lender.LoanAsync(loan)).Returns[0].PaymentKey, "No", true);
        Assert.Contains("has repaid a loan", (await _lender.RefusalAsync(half)).Message);
        await _lender.DoAsync(rest);
    }

    [Fact]
    public async Task The_statement_of_account_says_whose_each_payment_was_in_the_order_of_entry()
    {
        _lender.Project = await _lender.ProjectAsync("Charged", terms => terms with
        {
            CurrencyMultiple = 100,
            DisbursementFeeRate = RateE4.FromPercent(2),
            Charges = [ChargeTests.Tax, ChargeTests.Premium with { IsRefundable = false }],
            Penalty = new() { LateFee = Kes("200"), BounceFee = Kes("300") },
        }, security: new(1, RateE4.FromPercent(50)));
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(31);
        var cheque = await _lender.DoAsync(new AddRepayment(loan, Kes("2000"), PaymentRail.Bank, "000977"));
        await _node.PassAsync(5);
        await _lender.ReverseAsync(cheque.Key, enteredWrongly: false);
        await _lender.AgreeAsync(new ChargeBounceFee(loan, cheque.Key, "No funds"));
        var typo = await _lender.DoAsync(new AddRepayment(loan, Kes("777"), PaymentRail.Bank, "TYPO12"));
        await _lender.ReverseAsync(typo.Key, enteredWrongly: true);
        await _lender.DoAsync(new AddRepayment(loan, Kes("2500"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        await _lender.PayOffAsync(loan, more: "2500");
        var refund = await _lender.DoAsync(
            new AddReturn(loan, PaymentDirection.Refund, Kes("2500"), Guarantee: 1, IsTransfer: true));
        await _lender.DoAsync(new ConfirmReturn(refund.Key, Proof: "BACK99"), _lender.SecondAdmin);

        var text = await StatementAsync(loan);

        Assert.Contains("A fee of KES 120.00 was deducted", text);
        Assert.Matches(@"Payout .* Repayment .* Late charge 200\.00 .* that bounced .* Bounce fee 300\.00 "
            + ".* Paid by a guarantor .* Repayment .* Paid back to a guarantor", text);
        Assert.DoesNotContain("777.00", text);
        Assert.Contains("Money that we keep goes to your guarantors first.", text);
    }

    [Fact]
    public async Task The_statement_of_account_names_the_fee_the_tax_and_the_premium_that_the_payout_lacks()
    {
        var project = await _lender.ProjectAsync("Charged", _ => ChargeTests.Terms, largest: "60000",
            security: new(1, RateE4.FromPercent(50)));
        var loan = (await _lender.ApplyAsync(_halima, project, "60000", duration: 12)).Key;
        await _lender.GuaranteeAsync(loan, _amina, "30000");
        await _lender.PayOutAsync(loan, _halima);

        var text = await StatementAsync(loan);

        Assert.Contains("A fee of KES 1,200.00 was deducted from the payout.", text);
        Assert.Contains("KES 240.00 of tax and KES 600.00 for insurance were deducted from the payout.", text);
        Assert.Matches(@"Payout 57,960\.00", text);
    }

    private async Task<string> StatementAsync(LoanKey loan)
    {
        var paper = (await _lender.AskAsync(new GetAccountStatement(loan), _halima.Caller))!;
        return DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));
    }
}
