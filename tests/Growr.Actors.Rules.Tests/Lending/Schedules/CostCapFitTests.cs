using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Tests.Projects;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A cost cap that would cut the interest of a punctual borrower refuses the loan.</summary>
public sealed class CostCapFitTests
{
    private static readonly LoanTerms Flat = new() { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(18) };

    private readonly LoanStories _stories = new();

    [Theory]
    [InlineData(LoanType.Flat, "300000", 18, 84, 100, 126, "378000")]
    [InlineData(LoanType.Flat, "10000", 120, 18, 100, 180, "18000")]
    [InlineData(LoanType.Declining, "100000", 36, 60, 100, 117, "116797")]
    [InlineData(LoanType.Declining, "60000", 24, 12, 0, 14, "8082")]
    public void The_refusal_names_the_lowest_cap_under_which_all_interest_is_asked_for(
        LoanType type, string amount, int rate, int months, int cap, int needed, string interest)
    {
        var terms = new LoanTerms { Type = type, InterestRate = RateE4.FromPercent(rate) };

        Assert.Contains($"would need one of {needed} %", CostCap.FaultOf(Under(cap), PaidOutOn)?.Message);
        Assert.False(CostCap.Allows(Under(needed - 1), PaidOutOn));
        Assert.Null(CostCap.FaultOf(Under(needed), PaidOutOn));
        Assert.Equal(
            Kesh(interest).MinorUnits / 100, RepaymentSchedule.Of(Under(needed), PaidOutOn).Interest.MinorUnits / 100);

        LoanContract Under(int percent) =>
            new(terms with { TotalCostCap = RateE4.FromPercent(percent) }, Kesh(amount), months);
    }

    [Fact]
    public void Interest_that_is_added_to_the_balance_counts_even_if_it_is_too_large_to_be_calculated()
    {
        var adding = Flat with { Type = LoanType.Declining, GracePeriod = 119, GraceMode = GraceMode.Capitalise };

        Assert.Equal(RateE4.FromPercent(497), CostCap.Needed(new(adding, Kesh("1000"), 120), PaidOutOn));
        Assert.False(CostCap.Allows(
            new(adding with { InterestRate = LoanTerms.InterestRateMax }, Kesh("1000"), 120), PaidOutOn));
    }

    [Fact]
    public void A_cap_of_zero_fits_only_a_loan_without_interest() => Assert.True(CostCap.Allows(
        new(Flat with { InterestRate = RateE4.Zero, TotalCostCap = RateE4.Zero }, Kesh("1000"), 12), PaidOutOn));

    [Fact]
    public void Terms_must_fit_their_longest_loan_and_the_smallest_one_with_a_financed_fee()
    {
        var offer = ProjectExamples.Offer() with { LoanMaxDuration = 66 };
        var financed = offer.LoanTerms with { DisbursementFeeFixed = Kesh("100"), FeeMode = FeeMode.Finance };

        var refusal = OfferCost.FaultOf(offer with { LoanMaxDuration = 84 });

        Assert.Equal("loanTerms.totalCostCap", refusal?.Field);
        Assert.Contains("Give at least 126,", refusal?.Message);
        Assert.Null(OfferCost.FaultOf(offer));
        Assert.Equal(RateE4.FromPercent(109), OfferCost.CapNeeded(offer with { LoanTerms = financed }));
        Assert.Null(OfferCost.FaultOf(offer with { LoanMaxDuration = int.MaxValue }));
    }

    [Theory]
    [InlineData("2000", 0, 10, 100, null)]
    [InlineData("2001", 0, 10, 100, "loanTerms.penalty.cap")]
    [InlineData("0", 24, 0, 100, "loanTerms.penalty.cap")]
    [InlineData("50", 0, 10, 0, "loanTerms.totalCostCap")]
    [InlineData("0", 0, 0, 0, null)]
    public void Terms_are_refused_if_not_even_their_largest_loan_could_be_charged_a_penalty(
        string fee, int rate, int penaltyCap, int costCap, string? field)
    {
        var terms = Flat with
        {
            InterestRate = RateE4.Zero,
            TotalCostCap = RateE4.FromPercent(costCap),
            Penalty = new()
            {
                LateFee = Kesh(fee),
                InterestRate = RateE4.FromPercent(rate),
                Cap = RateE4.FromPercent(penaltyCap),
            },
        };

        Assert.Equal(field, OfferCost.FaultOf(ProjectExamples.Offer() with { LoanTerms = terms })?.Field);
    }

    [Fact]
    public void An_application_is_checked_at_the_borrowers_own_rate()
    {
        var offer = ProjectExamples.Offer() with { LoanMaxDuration = 84 };
        var application = Application with { Amount = Kesh("20000"), Duration = 84 };
        var facts = new ApplicationFacts(new(offer.LoanTerms, application.Amount, 84), new(0, 0, 0));
        var cheaper = application with { Verification = Passed with { PricedRate = RateE4.FromPercent(14) } };

        var failure = Assert.Single(OrganizationChecks.FailuresOf(application, offer, facts));

        Assert.Equal(Codes.LimitExceeded, failure.Code);
        Assert.Contains("needs one of 126 %", failure.Reason);
        Assert.Empty(OrganizationChecks.FailuresOf(cheaper, offer, facts));
    }

    [Fact]
    public void A_loan_that_was_signed_elsewhere_is_imported_with_all_its_interest_or_not_at_all()
    {
        var none = Kesh("0");
        var opening =
            new LoanOpening(new(2026, 4, 20), Kesh("289285"), Kesh("364500"), none, none, new(2026, 5, 15), 81);
        var application = Application with { Amount = Kesh("300000"), Duration = 84 };
        var import = new Import(Id, _stories.NextId, Admin, application, Flat, PaidOutOn, opening);

        Assert.Contains("at least 126 %", _stories.Refused(Loan.Empty(Id), import).Message);
        var raised = import with { Terms = Flat with { TotalCostCap = RateE4.FromPercent(126) } };
        Assert.Equal(Kesh("653785"), _stories.Do(Loan.Empty(Id), raised).Account!.Outstanding);
    }

    [Theory]
    [InlineData(LoanType.Flat)]
    [InlineData(LoanType.Declining)]
    public void A_new_plan_must_fit_what_the_signed_cap_leaves(LoanType type)
    {
        var terms = Flat with { Type = type, TotalCostCap = RateE4.FromPercent(20) };
        var loan = _stories.Lent(terms, "10000", 6, PaidOutOn);
        var raised = terms with { TotalCostCap = RateE4.OneHundredPercent };
        var asked = new LoanQueries.GetRescheduled(Id, PaidOutOn, raised, 36, null);

        var refusal = _stories.Refused(
            _stories.Do(loan, _stories.Plan(raised, 36)), new ConfirmProposal(Id, _stories.NextId, Other, PaidOutOn));

        Assert.Contains("leaves only 2000.00 KES", refusal.Message);
        Assert.Equal(refusal, Proposing.CostFault(loan, asked));
        Assert.Null(Proposing.Preview(loan, asked));
        Assert.NotNull(_stories.Replanned(loan, raised, 12, PaidOutOn).Account!.NewPlan);
    }

    [Fact]
    public void An_approved_loan_cannot_be_signed_with_a_cut_schedule()
    {
        var signed = _stories.Lent(Flat, "300000", 84, PaidOutOn) with { Status = LoanStatus.Approved, Account = null };
        var unsigned = signed with { Signature = null };
        var fitting = unsigned with { Contract = new(Flat, Kesh("300000"), 60) };

        Assert.Equal(Codes.LimitExceeded, CostCap.SigningFault(unsigned, PaidOutOn)?.Code);
        Assert.Null(CostCap.SigningFault(signed, PaidOutOn));
        Assert.Null(CostCap.SigningFault(fitting, PaidOutOn));
    }

    [Theory]
    [InlineData(60, null)]
    [InlineData(84, Codes.LimitExceeded)]
    public void Nor_can_an_offered_plan(int months, string? code)
    {
        var offer = new OfferedPlan(new(0, Admin, "drought", Flat, months), PaidOutOn);
        var loan = _stories.Lent(Flat, "60000", 12, PaidOutOn) with { Offer = offer };

        Assert.Equal(code, CostCap.SigningFault(loan, PaidOutOn)?.Code);
    }

    [Fact]
    public void A_loan_that_was_signed_with_a_cut_schedule_keeps_its_figures() => Assert.Equal(
        Kesh("600000"), _stories.Lent(Flat, "300000", 84, PaidOutOn).Account!.Outstanding);
}
