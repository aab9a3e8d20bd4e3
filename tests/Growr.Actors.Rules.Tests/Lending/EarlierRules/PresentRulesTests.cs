using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Which loans begin under today's rules, and with which agreement.</summary>
public sealed class PresentRulesTests
{
    private static readonly LoanTerms Rebated = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.FromPercent(24),
        EarlySettlementRebate = EarlySettlementRebate.ProRata,
    };

    private static readonly LoanContract Present = new(Rebated, Application.Amount, Application.Duration);

    private readonly LoanStories _stories = new();
    private readonly LoanStories _earlier = new LoanStories().WithEarlierBeginnings();

    [Theory]
    [InlineData(ApprovalMode.Auto)]
    [InlineData(ApprovalMode.Manual)]
    public void An_application_without_clauses_gets_the_present_rules_and_the_newest_text(ApprovalMode mode)
    {
        var loan = _stories.Do(_stories.Received, _stories.Held(mode) with { Terms = Rebated });
        if (mode == ApprovalMode.Auto)
            loan = _stories.Do(loan, _stories.Funded);

        Assert.Equal(Present, loan.Contract);
        Assert.Equal(9, loan.AgreementVersion);
        Assert.Single(_stories.Events.OfType<ReservationGranted>());
    }

    [Fact]
    public void So_does_a_loan_that_an_earlier_release_has_only_reserved()
    {
        var reserved = _earlier.Do(_earlier.Received, _earlier.Held(ApprovalMode.Auto) with { Terms = Rebated });
        Assert.Equal(ShortPayoffRule.NoRebate, reserved.Contract!.ShortPayoffs);

        var loan = _stories.Do(reserved, _stories.Funded);

        Assert.Equal(Present, loan.Contract);
        Assert.Equal(9, loan.AgreementVersion);
        Assert.Equal(LoanStatus.Approved, loan.Status);
        Assert.Null(loan.PendingStep);
    }

    [Fact]
    public void A_draft_of_an_earlier_release_keeps_its_rules_and_its_text_until_after_its_payout()
    {
        _earlier.Storing<LoanApplied>(applied => applied with { AgreementVersion = 7 });
        var draft = _earlier.Do(_earlier.Received, _earlier.Held(ApprovalMode.Manual) with { Terms = Rebated });

        var approved = _stories.Do(_stories.Do(draft, new Approve(Id, new("yes"), Admin, AppliedOn)), _stories.Funded);
        var signed = _stories.Do(approved, new Sign(Id, _stories.NextId, Borrower, Hash, SignatureMethod.Pin));
        var loan = _stories.PaidOut(signed, PaidOutOn);

        Assert.Equal(ShortPayoffRule.NoRebate, draft.Contract!.ShortPayoffs);
        Assert.Equal(draft.Contract, loan.Account!.Contract);
        Assert.Equal(7, loan.AgreementVersion);
    }

    [Fact]
    public void The_rest_of_a_short_payoff_is_due_early_only_if_the_agreement_says_so()
    {
        var agreed = _stories.Lent(Rebated, "600", 6, PaidOutOn);
        var declining = _stories.Lent(Rebated with { Type = LoanType.Declining }, "600", 6, PaidOutOn);
        var replanned = _stories.Replanned(declining, Rebated, 6, PaidOutOn);
        var opening = new LoanOpening(PaidOutOn, Kesh("600"), Kesh("72"), Kesh("0"), Kesh("0"), new(2026, 2, 15), 6);
        var import = new Import(Id, _stories.NextId, Admin, Application, Rebated, PaidOutOn, opening);
        var imported = _stories.Do(Loan.Empty(Id), import);

        Assert.Equal([2, 7, 7], new[] { agreed, replanned, imported }.Select(loan => RestDueOn(loan).Month));

        DateOnly RestDueOn(Loan loan) =>
            LoanViews.Of(_stories.Do(loan, _stories.Repay("short", "590", PaidOutOn))).NextDue!.On;
    }

    [Fact]
    public void A_bounce_on_an_overpaid_loan_charges_no_more_than_the_principal_that_was_late()
    {
        var terms = Rebated with { InterestRate = RateE4.Zero, Penalty = new() { LateFee = Kesh("50") } };
        var dueOn = PaidOutOn.AddMonths(1);
        var loan = _stories.Lent(terms, "600", 1, PaidOutOn);
        loan = _stories.Do(loan, _stories.Repay("cash", "590", dueOn));
        loan = _stories.Do(loan, _stories.Repay("cheque", "10", dueOn));
        loan = _stories.Do(loan, _stories.Repay("more", "100", dueOn.AddDays(9)));

        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, new("cheque"), "bounced"));

        Assert.Equal(Kesh("10"), loan.Account!.Penalties);
        Assert.Equal(Kesh("80"), loan.Account.CreditBalance);
    }
}
