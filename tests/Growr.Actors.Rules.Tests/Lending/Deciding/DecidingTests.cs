using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>The application is for 600.00 over six months, at 109.00 each.</summary>
public sealed class DecidingTests
{
    private static readonly DateOnly LastDay = AppliedOn.AddDays(14);

    private readonly LoanStories _stories = new();

    private Loan Waiting => DraftOf(Application with { DecideUntil = LastDay });

    [Fact]
    public void A_draft_can_be_approved_until_its_last_day_and_gets_a_table_for_that_day()
    {
        var late = Now.AddDays(14);
        var approved = _stories.Do(_stories.Do(Waiting, Vote(Admin) with { On = LastDay }, late), _stories.Funded);
        Assert.Equal((LoanStatus.Approved, LastDay), (approved.Status, approved.PlannedOn));
        Assert.Equal(Codes.VcExpired, _stories.Refused(Waiting, Vote(Admin) with { On = LastDay.AddDays(1) }).Code);
        Assert.Equal(Codes.VcExpired, _stories.Refused(_stories.Draft, Vote(Admin), late).Code);
    }

    [Fact]
    public void A_draft_ends_with_its_last_day()
    {
        Assert.IsType<Decision<ILoanEvent>.AlreadyDone>(
            _stories.Decide(Waiting, _stories.End(LastDay.AddDays(-1)), Now.AddDays(14)));
        Assert.Equal(LoanStatus.Cancelled, _stories.Do(Waiting, _stories.End(LastDay), Now.AddDays(15)).Status);
    }

    [Fact]
    public void An_application_that_needs_votes_is_not_approved_automatically() =>
        Assert.Equal(LoanStatus.Draft, DraftOf(Application with { NeedsVotes = true }, ApprovalMode.Auto).Status);

    [Fact]
    public void The_funds_are_asked_only_when_enough_counted_voters_agree()
    {
        var one = _stories.Do(_stories.Do(Waiting, Vote(Admin, Admin)), Vote(Admin, Admin));
        Assert.Null(one.PendingStep);
        Assert.Null(_stories.Do(one, Vote(Other, Other)).PendingStep);
        Assert.Null(_stories.Do(one, Vote(Admin, Admin, Other)).PendingStep);
        Assert.NotNull(_stories.Do(one, Vote(Other, Admin, Other)).PendingStep);
    }

    [Fact]
    public void A_vote_against_takes_back_a_vote_in_favour()
    {
        var against = new VoteAgainst(Id, _stories.NextId, Admin, AppliedOn, "No");
        var loan = _stories.Do(_stories.Do(Waiting, Vote(Admin, Admin)), against);
        Assert.Null(_stories.Do(loan, Vote(Other, Admin, Other)).PendingStep);
    }

    [Fact]
    public void A_new_offer_voids_earlier_votes_and_a_typing_error_can_be_put_right()
    {
        var loan = _stories.Do(Waiting, Vote(Admin, Admin) with { Amount = Kesh("40.00") });
        loan = _stories.Do(loan, Vote(Other, Admin, Other) with { Amount = Kesh("400.00") });
        Assert.Equal(Other, Assert.Single(loan.Ballots).By);
        Assert.Equal((2, Kesh("400.00")), (loan.OfferVersion, loan.Contract!.Amount));
        Assert.Null(loan.PendingStep);
    }

    [Fact]
    public void A_lower_offer_has_its_own_fee_and_cap_and_frees_the_rest_in_the_project()
    {
        var begun = _stories.Do(Waiting, Vote(Admin) with { Amount = Kesh("400.00"), Duration = 5 });
        Assert.Equal(Kesh("388.00"), Assert.IsType<FundingCommands.ReserveForLoan>(begun.PendingStep!.Message).Amount);
        var loan = _stories.Do(begun, _stories.Funded);

        var lower = Assert.IsType<ProjectCommands.LowerLoan>(loan.PendingStep!.Message);
        Assert.Equal((Kesh("400.00"), 5), (lower.Amount, lower.Duration));
        Assert.Equal(new LoanContract(Terms, Kesh("400.00"), 5).CostMax, loan.Contract!.CostMax);
        Assert.Equal((new LoanSize(Kesh("600.00"), 6), 9), (LoanViews.Of(loan).Asked, loan.AgreementVersion));
        Assert.Equal(Codes.IllegalState, _stories.Refused(loan, Vote(Admin) with { Amount = Kesh("300.00") }).Code);
    }

    [Fact]
    public void An_offer_that_goes_back_to_the_application_is_none()
    {
        var loan = _stories.Do(Waiting, Vote(Admin, Admin) with { Amount = Kesh("400.00") });
        loan = _stories.Do(_stories.Do(loan, Vote(Admin) with { Amount = Kesh("600.00") }), _stories.Funded);
        Assert.Null(LoanViews.Of(loan).Asked);
        Assert.Null(loan.PendingStep);
    }

    [Fact]
    public void A_declined_application_shows_what_was_asked_for()
    {
        var loan = _stories.Do(Waiting, Vote(Admin, Admin) with { Amount = Kesh("400.00") });
        Assert.Equal(Kesh("600.00"), _stories.Do(loan, new Decline(Id, _stories.NextId, Admin, "No")).Contract!.Amount);
    }

    [Theory]
    [InlineData("600.01", 12, "amount")]
    [InlineData("0.00", 6, "amount")]
    [InlineData("-5.00", 6, "amount")]
    [InlineData("600.00", 5, "duration")]
    [InlineData("400.00", 3, "duration")]
    [InlineData("400.00", 0, "duration")]
    [InlineData("400.00", int.MaxValue, "duration")]
    public void Neither_the_amount_nor_the_largest_payment_may_rise(string amount, int duration, string field) =>
        Assert.Equal(
            field, _stories.Refused(Waiting, Vote(Admin) with { Amount = Kesh(amount), Duration = duration }).Field);

    [Fact]
    public void An_offer_needs_the_same_currency_something_to_pay_out_and_no_heavier_month()
    {
        var asked = new LoanContract(Terms, Kesh("600.00"), 6);
        Assert.Equal("amount", FieldOf(asked, new(Money.Parse("4", Currency.Parse("USD")), 6)));
        var withFee = asked with { Terms = Terms with { DisbursementFeeFixed = Kesh("50.00") } };
        Assert.Equal("amount", FieldOf(withFee, new(Kesh("50.00"), 6)));
        // Its last payment is smaller, but there are fewer months to save for it.
        var bullet = asked with { Terms = Terms with { Type = LoanType.Bullet } };
        Assert.Equal("duration", FieldOf(bullet, new(Kesh("500.00"), 3)));
        Assert.Null(FieldOf(bullet, new(Kesh("500.00"), 6)));

        static string? FieldOf(LoanContract asked, LoanSize offer) =>
            LowerOffer.FaultOf(asked, offer, AppliedOn)?.Field;
    }

    private Loan DraftOf(LoanApplication application, ApprovalMode mode = ApprovalMode.Manual) => _stories.Do(
        _stories.Do(Loan.Empty(Id), new Apply(Id, _stories.NextId, Borrower, application)), _stories.Held(mode));

    /// <summary>A plain approval, or with counted voters a vote of which two are needed.</summary>
    private Approve Vote(ActorId by, params ActorId[] counted) =>
        new(Id, _stories.NextId, by, AppliedOn) { Tally = counted is [] ? null : new(2, [.. counted]) };
}
