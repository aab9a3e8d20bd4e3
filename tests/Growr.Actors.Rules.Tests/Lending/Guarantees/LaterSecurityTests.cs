using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.CollateralCommands;
using static Growr.Actors.Lending.CollateralStatus;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Items that are proposed after the payout, and what approved lists add to a loan of 20,000.</summary>
public sealed class LaterSecurityTests
{
    private static readonly NewCollateral Cow =
        new(CollateralKind.Livestock, "sealed:cow", Kesh("9000"), PaidOutOn, RateE4.FromPercent(50));

    private readonly LoanStories _story = new();
    private readonly Loan _imported;

    public LaterSecurityTests() => _imported = _story.Do(Loan.Empty(Id), ImportedLoanTests.Declining());

    private DateOnly Today => _imported.Account!.AsOf;

    [Fact]
    public void An_item_secures_a_late_loan_once_it_is_confirmed_and_frees_the_one_that_it_replaces()
    {
        var loan = GuaranteedLoan.Late();
        Assert.Null(loan.Do(Propose(loan, Cow)).View.Collateral);
        loan.Do(new ConfirmProposal(Id, loan.NextId, Other, loan.Today));
        Assert.Equal((null, Kesh("4500")), (loan.View.Proposal, SecuredPrincipal.Of(loan.Loan)!.Pledged));

        loan.Agree(Propose(loan, Cow with { Identifier = "sealed:ox" }, replaces: 1));
        Assert.Equal([ToHandBack, Pledged], loan.View.Collateral!.Value.Select(item => item.Status));
        Assert.Contains("no longer secures", loan.Refusal(Propose(loan, Cow, replaces: 1)));
    }

    [Fact]
    public void An_item_that_serves_a_guarantor_who_has_paid_is_not_replaced()
    {
        var loan = GuaranteedLoan.Demanded();
        loan.Agree(Propose(loan, Cow)).Pay("100", GuaranteedLoan.Amina);
        Assert.Contains("owes money to a guarantor", loan.Refusal(Propose(loan, Cow, replaces: 1)));
    }

    [Fact]
    public void Only_a_running_loan_takes_an_item_with_a_value()
    {
        var loan = GuaranteedLoan.Signed().Agreed();
        Assert.Contains("loan that is running", loan.Refusal(Propose(loan, Cow)));
        Assert.Contains("above zero", loan.PaidOut().Refusal(Propose(loan, Cow with { Value = -Cow.Value })));
        loan.Pay(loan.Payoff);
        Assert.Contains("loan that is running", loan.Refusal(new ImportCollateral(Id, loan.NextId, Admin, 0, [Cow])));
    }

    [Fact]
    public void Listed_items_count_at_once_and_only_once_and_leave_a_proposal_open()
    {
        var ox = Cow with { Identifier = "sealed:ox" };
        var proposal = _story.Correct(new(CorrectionKind.AddCollateral) { Item = ox }, Today);
        var loan = _story.Do(_story.Do(_imported, proposal), Items(known: 0, count: 2));
        Assert.Equal((Kesh("9000"), true), (SecuredPrincipal.Of(loan)!.Pledged, loan.Proposal is not null));
        Assert.Equal(Codes.Conflict, _story.Refused(loan, Items(known: 0, count: 2)).Code);
        Assert.Equal(Codes.LimitExceeded, _story.Refused(loan, Items(known: 2, count: 19)).Code);
    }

    [Fact]
    public void Listed_guarantors_run_at_once_on_paper_and_a_later_list_only_lowers_their_shares()
    {
        var loan = _story.Do(_imported, Guarantors(known: 0, "20000"));
        var (first, owed) = (Of(loan)[0], loan.Account!.PayoffOn(Today));
        Assert.Equal((GuaranteeStatus.Running, true, null), (first.Status, first.IsOnPaper, loan.Proposal));
        Assert.Equal(Codes.Conflict, _story.Refused(loan, Guarantors(known: 0, "20000")).Code);

        Assert.All(Of(_story.Do(loan, Guarantors(known: 1, "20000", "20000"))),
            one => Assert.InRange(one.Figures.Exposure.MinorUnits - owed.MinorUnits / 3, -100, 100));
    }

    [Fact]
    public void No_list_binds_a_guarantor_to_a_loan_that_began_here_or_to_a_schedule_that_was_made_here()
    {
        var own = GuaranteedLoan.Running();
        Assert.Contains("Only an imported loan", own.Refusal(Guarantors(2, "100") with { CommandId = own.NextId }));
        var plan = _story.Plan(GuaranteedLoan.Declining with { InterestRate = RateE4.Zero }, 60);
        var loan = _story.Agree(_imported, plan, Today);
        Assert.Contains("must sign for its new schedule", _story.Refused(loan, Guarantors(known: 0, "100")).Message);
    }

    private static ProposeCorrection Propose(GuaranteedLoan loan, NewCollateral item, int? replaces = null) =>
        loan.Story.Correct(new(CorrectionKind.AddCollateral) { Item = item, Collateral = replaces }, loan.Today);

    private ImportCollateral Items(int known, int count) =>
        new(Id, _story.NextId, Admin, known, [.. Enumerable.Repeat(Cow, count)]);

    private ImportGuarantors Guarantors(int known, params string[] amounts) => new(Id, _story.NextId, Admin, known,
        [.. amounts.Select(amount => new PaperGuarantor("sealed:her", "123", Kesh(amount)))]);

    private static List<GuaranteeView> Of(Loan loan) => [.. GuaranteeViews.Of(loan, null).Guarantees];
}
