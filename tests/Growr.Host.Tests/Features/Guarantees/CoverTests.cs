using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Which guarantees count when a loan is approved, and when its money leaves.</summary>
public sealed class CoverTests : IAsyncLifetime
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
    public async Task A_guarantor_who_defaults_after_her_signature_does_not_count()
    {
        await _lender.LendAsync(_amina, await _lender.ProjectAsync("Plain"));
        await _node.PassAsync(31 + 86);
        var loan = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(loan, _amina);
        Assert.Null((await SecurityAsync(loan)).Shortfall);
        Assert.Equal(86, (await SecurityAsync(loan)).Guarantees[0].OwnDaysPastDue);
        var borrowers = await _lender.AskAsync(new GetLoanSecurity(loan), _halima.Caller);
        Assert.Null(borrowers!.Guarantees[0].OwnDaysPastDue);

        await AgreeAsync(loan);
        await _node.PassAsync(6);

        var refusal = await _lender.RefusalAsync(new AddDisbursement(loan));
        Assert.Contains("Guarantor 1 can no longer", refusal.Message);
        Assert.Equal(refusal.Message, (await SecurityAsync(loan)).Shortfall!.Message);
        borrowers = await _lender.AskAsync(new GetLoanSecurity(loan), _halima.Caller);
        Assert.Equal("The office must check the guarantees of this loan.", borrowers!.Shortfall!.Message);
        await _lender.DoAsync(new WithdrawGuarantee(loan, 1));
        await _lender.GuaranteeAsync(loan, await _lender.BorrowerAsync("Beth Akinyi"));
        await _lender.DoAsync(new AddDisbursement(loan));
    }

    [Fact]
    public async Task No_loan_is_approved_on_a_guarantor_who_has_defaulted_and_the_review_says_so()
    {
        await _lender.DoAsync(new ModifyProjectParams(_lender.Project, new() { DecisionDays = 14 }));
        await _lender.LendAsync(_amina, await _lender.ProjectAsync("Plain"));
        await _node.PassAsync(31 + 86);
        var loan = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(loan, _amina);

        await _node.PassAsync(6);

        var refusal = await _lender.RefusalAsync(new ApproveLoan(loan));
        Assert.Contains("Guarantor 1 can no longer", refusal.Message);
        Assert.Equal(refusal.Message, (await _lender.AskAsync(new GetApplicationReview(loan)))!.Lapse?.Message);
    }

    [Fact]
    public async Task No_loan_is_approved_on_a_guarantor_who_is_blocked()
    {
        var loan = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(loan, _amina);
        await _lender.DoAsync(new BlockUser(_amina.Id, "Her phone was stolen."));

        Assert.Contains("Unblock or remove", (await _lender.RefusalAsync(new ApproveLoan(loan))).Message);
    }

    [Fact]
    public async Task No_payout_is_ordered_or_sent_while_a_guarantor_is_blocked()
    {
        var loan = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(loan, _amina);
        await AgreeAsync(loan);
        var payout = await _lender.DoAsync(new AddDisbursement(loan));

        await _lender.DoAsync(new BlockUser(_amina.Id, "Her phone was stolen."));

        Assert.Contains("Guarantor 1 is blocked", (await _lender.AskAsync(new CheckPayment(payout.Key))).Obstacle);
        await _lender.DoAsync(new FailPayment(payout.Key, "Not sent"));
        Assert.Contains("Guarantor 1 is blocked", (await _lender.RefusalAsync(new AddDisbursement(loan))).Message);
    }

    [Fact]
    public async Task No_payout_is_ordered_above_a_limit_that_has_fallen_since_her_signature()
    {
        var loan = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(loan, _amina);
        await AgreeAsync(loan);

        await _lender.DoAsync(new SetGuaranteeLimit(Kes("2999"), _amina.Id));

        Assert.Contains("above their limit", (await _lender.RefusalAsync(new AddDisbursement(loan))).Message);
        await _lender.DoAsync(new SetGuaranteeLimit(Kes("3000"), _amina.Id));
        await _lender.DoAsync(new AddDisbursement(loan));
    }

    [Fact]
    public async Task An_offer_that_falls_and_rises_again_does_not_take_her_above_her_limit()
    {
        var project = await _lender.ProjectAsync("Large", largest: "80000", security: new(1, RateE4.FromPercent(50)));
        await _lender.DoAsync(new ModifyProjectParams(project, new() { DecisionDays = 14 }));
        var first = await CommitteeDesk.VoterAsync(_lender, "Beth Wairimu");
        var second = await CommitteeDesk.VoterAsync(_lender, "Chege Kamau");
        var committee = new CommitteeDesk(_lender, project, first, second, second);
        await _lender.DoAsync(new SetCreditCommittee(
            new([new(Kes("40000"), 2)], [CommitteeDesk.SeatOf(first), CommitteeDesk.SeatOf(second)])));
        await _lender.DoAsync(new SetGuaranteeLimit(Kes("40000"), _amina.Id));
        var loan = await committee.ApplyAsync(_halima, "80000");
        var other = await committee.ApplyAsync(amount: "40000");
        await _lender.GuaranteeAsync(loan, _amina, "40000");

        Assert.Equal(LoanStatus.Draft, await committee.VoteAsync(loan, first, "40000"));
        Assert.Equal(Kes("20000"), (await _lender.FiguresAsync(loan)).Amount);
        var sign = await _lender.SignatureAsync(other, await _lender.NameAsync(other, _amina, "20000"), _amina);
        Assert.Contains("allows only 0.00 KES more", (await _lender.RefusalAsync(sign, _amina.Caller)).Message);
        var version = (await committee.ReviewAsync(loan)).OfferVersion;
        await _lender.DoAsync(new ApproveLoan(loan, Kes("80000"), OfferVersion: version), first);
        Assert.Equal(LoanStatus.Approved, await committee.VoteAsync(loan, second, "80000"));
        await committee.SignAsync(loan, _halima);
        await committee.PayOutAsync(loan);

        Assert.Equal(Kes("40000"), (await _lender.FiguresAsync(loan)).Amount);
        Assert.Equal(Codes.LimitExceeded, (await _lender.RefusalAsync(sign, _amina.Caller)).Code);
        Assert.Contains("0 of 1 have signed", (await SecurityAsync(other)).Shortfall!.Message);
    }

    [Fact]
    public async Task Land_titles_whose_numbers_are_divided_differently_are_two_items()
    {
        var item = new AddCollateral(await _lender.DraftAsync(_halima), CollateralKind.Land, "Nyeri/Gatitu/1/23",
            Kes("90000"), _node.Clock.Today, RateE4.FromPercent(50));
        await _lender.DoAsync(item);
        item = item with { LoanKey = await _lender.DraftAsync(_amina) };

        var same = await _lender.RefusalAsync(item with { Identifier = "nyeri gatitu 123" });
        Assert.Equal(Codes.Duplicate, same.Code);
        await _lender.DoAsync(item with { Identifier = "Nyeri/Gatitu/12/3" });
    }

    [Fact]
    public async Task Her_limit_leaves_out_the_loan_that_a_top_up_settles()
    {
        await _lender.DoAsync(new SetGuaranteeLimit(Kes("4500")));
        await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(5);
        var topUp = await _lender.ApplyAsync(_halima, _lender.Project, "8000", isTopUp: true);

        var signed = await _lender.GuaranteeAsync(topUp.Key, _amina, "4000");

        Assert.Equal(GuaranteeStatus.Signed, signed.Status);
    }

    private async Task AgreeAsync(LoanKey loan)
    {
        await _lender.DoAsync(new ApproveLoan(loan));
        var agreement = await _lender.AskAsync(new GetLoanAgreement(loan), _halima.Caller);
        await _lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), _halima.Caller);
    }

    private async Task<LoanSecurity> SecurityAsync(LoanKey loan) =>
        (await _lender.AskAsync(new GetLoanSecurity(loan)))!;
}
