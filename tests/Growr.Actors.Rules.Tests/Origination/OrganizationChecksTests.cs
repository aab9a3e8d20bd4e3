using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Funding;
using Growr.Actors.Tests.Lending;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Origination;

/// <summary>The loan is KES 20,000 for twelve months at 18 % flat, which is about 37 % a year.</summary>
public sealed class OrganizationChecksTests
{
    private ProjectOffer _offer = Offer() with { ApprovalMode = ApprovalMode.Auto };

    private LoanApplication _application =
        LoanStories.Application with { Amount = Kes(20_000), Duration = 12, On = TermsProject.On(60) };

    [Fact]
    public void All_failures_keep_the_order_and_wording_that_events_store()
    {
        var facts = Clean with
        {
            FreeIfShort = Kes(500),
            Loans = new(Applications: 1, Running: 1, Defaulted: 1, WrittenOff: 1),
            LastSignedAt = CheckedAt.AddSeconds(1),
            OtherAccount = OtherAccount.SamePerson,
            YearlyRateMax = RateE4.FromPercent(30),
            Senior = WithRoomOf15500() with { State = HealthState.Stopped },
        };
        FailedCheck[] expected =
        [
            new(13, Codes.InsufficientFunds, "Only 500.00 KES is free."),
            new(14, Codes.NotEligible, "the borrower has a loan that was written off."),
            new(14, Codes.NotEligible, "the borrower has a defaulted loan."),
            new(14, Codes.NotEligible, "the borrower has an open application."),
            new(14, Codes.NotEligible, "the borrower has running loans up to the limit, 1."),
            new(11, Codes.NotEligible,
                "the borrower has signed another loan since the income was checked; apply again."),
            new(16, Codes.NotEligible, "somebody with the same identity has a loan under another account."),
            new(12, Codes.LimitExceeded, "with all costs, this loan is above the cap of 30 % a year."),
            new(1, Codes.ProjectClosedForLoans, "This project gives no new loans at the moment."),
        ];
        Assert.Equal(expected, FailuresOf(facts));
    }

    [Fact]
    public void A_top_up_takes_the_place_of_a_loan_that_was_signed_before_the_income_was_checked()
    {
        _application = _application with { IsTopUp = true };
        Assert.Empty(FailuresOf(Clean with { Loans = new(0, Running: 1, 0), LastSignedAt = CheckedAt }));
    }

    [Fact]
    public void A_doubt_about_another_account_is_left_to_an_admin()
    {
        Assert.Equal(IdentityMarks.Namesake, FailureOf(Clean with { OtherAccount = OtherAccount.Namesake }));
        Assert.Equal(IdentityMarks.Unidentified, FailureOf(Clean with { OtherAccount = OtherAccount.Unknown }));
    }

    [Fact]
    public void The_cap_is_checked_at_the_borrowers_own_price()
    {
        var priced = _application.Verification with { PricedRate = RateE4.FromPercent(9) };
        _application = _application with { Verification = priced };
        Assert.Empty(FailuresOf(Clean with { YearlyRateMax = RateE4.FromPercent(30) }));
    }

    [Theory]
    [InlineData(3, "The longest duration that fits is 8.")]
    [InlineData(9, "A smaller loan may fit.")]
    public void A_loan_beyond_the_room_of_senior_capital_is_told_what_fits(int durationMin, string advice)
    {
        _offer = _offer with { LoanMinDuration = durationMin };
        var reason = $"The project must keep this money for its investors. {advice}";
        Assert.Equal(
            new FailedCheck(13, Codes.InsufficientFunds, reason), FailureOf(Clean with { Senior = WithRoomOf15500() }));
    }

    [Fact]
    public void Room_is_needed_only_for_an_automatic_approval_whose_payout_is_free()
    {
        var facts = Clean with { Senior = WithRoomOf15500() };
        Assert.Equal("Only 500.00 KES is free.", FailureOf(facts with { FreeIfShort = Kes(500) }).Reason);
        _offer = _offer with { ApprovalMode = ApprovalMode.Manual };
        Assert.Empty(FailuresOf(facts));
    }

    [Fact]
    public void A_top_up_must_pay_out_more_than_it_settles_and_meet_no_obstacle()
    {
        var late = new Refusal(Codes.IllegalState, "It is late.");
        const string TooSmall = "a top-up must pay out more than the 900.00 KES that settle the earlier loan.";
        Assert.Equal(new FailedCheck(14, Codes.NotEligible, TooSmall),
            OrganizationChecks.TopUpFailureOf(Kes(900), Kes(900), late));
        Assert.Equal(new FailedCheck(14, Codes.NotEligible, late.Message),
            OrganizationChecks.TopUpFailureOf(Kes(901), Kes(900), late));
        Assert.Null(OrganizationChecks.TopUpFailureOf(Kes(901), Kes(900), obstacle: null));
    }

    private ApplicationFacts Clean => new(new LoanContract(_offer.LoanTerms, Kes(20_000), 12), new(0, 0, 0));

    private DateTimeOffset CheckedAt => _application.Verification.ExpiresAt.AddHours(-24);

    private FailedCheck[] FailuresOf(ApplicationFacts facts) =>
        [.. OrganizationChecks.FailuresOf(_application, _offer, facts)];

    private FailedCheck FailureOf(ApplicationFacts facts) => Assert.Single(FailuresOf(facts));

    // Two instalments of the loan are back in time for the first due day.
    private static SeniorStanding WithRoomOf15500()
    {
        var project = TermsProject.Example();
        project.Lend(40_000, backOn: 150);
        project.Lend(296_000, backOn: 330);
        project.GoTo(60);
        return project.Standing;
    }
}
