using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A new plan counts without the borrower only if it cannot cost more.</summary>
public sealed class NewPlanTests
{
    private static readonly DateOnly On = new(2027, 1, 15);
    private static readonly LoanTerms Plain =
        new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(12) };
    private static readonly LoanTerms Free = Plain with { InterestRate = RateE4.Zero };
    private static readonly LoanTerms Dear = new() { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(90) };

    private readonly LoanStories _stories = new();

    private Loan Offered => _stories.Agree(_stories.Lent(Plain, "10000.00", 6, On), _stories.Plan(Dear, 12), On);

    public static TheoryData<string, LoanTerms, LoanTerms, int, bool> Plans => new()
    {
        { "the same", Plain, Plain, 6, false },
        { "cheaper", Plain, Plain with { InterestRate = RateE4.FromPercent(6) }, 6, false },
        { "longer and free", Plain, Free, 12, false },
        { "longer", Plain, Plain, 12, true },
        { "due sooner", Plain, Free, 3, true },
        { "dearer to settle", Plain, Dear with { InterestRate = RateE4.FromPercent(1) }, 6, true },
        { "a late fee", Plain, Free with { Penalty = new() { LateFee = Kesh("500.00") } }, 12, true },
        { "penalty interest", Plain, Free with { Penalty = new() { InterestRate = RateE4.FromPercent(1) } }, 12, true },
        { "more late fees", Plain with { Penalty = Terms.Penalty }, Free with { Penalty = Terms.Penalty }, 12, true },
        { "no cash-back", Plain with { CashBackRate = RateE4.FromPercent(1) }, Free, 12, true },
    };

    [Theory]
    [MemberData(nameof(Plans))]
    public void A_plan_waits_for_the_borrower_if_it_can_cost_more(
        string what, LoanTerms before, LoanTerms after, int duration, bool waits)
    {
        var loan = _stories.Agree(_stories.Lent(before, "10000.00", 6, On), _stories.Plan(after, duration), On);
        Assert.Equal((what, waits, waits ? 0 : 1), (what, loan.Offer is not null, loan.RescheduledCount));
    }

    [Fact]
    public void Only_the_proposal_or_offer_that_was_read_is_rejected()
    {
        var proposed = _stories.Do(_stories.Disbursed, _stories.Plan(Terms, 12));
        var offered = _stories.Do(proposed, new ConfirmProposal(Id, _stories.NextId, Other, PaidOutOn));
        var reject = new RejectProposal(Id, _stories.NextId, Other) { Proposal = 7 };
        var decline = new DeclinePlan(Id, _stories.NextId, Borrower) { Proposal = 7 };
        Assert.All(
            [_stories.Refused(proposed, reject), _stories.Refused(offered, reject), _stories.Refused(offered, decline)],
            refusal => Assert.Equal(Codes.Conflict, refusal.Code));
        Assert.Null(_stories.Do(offered, decline with { Proposal = LoanViews.Of(offered).PlanOffer!.Proposal }).Offer);
    }

    [Fact]
    public void Until_it_is_signed_the_old_plan_counts_and_then_the_loan_shows_the_new_terms()
    {
        var (loan, offer) = (Offered, LoanViews.Of(Offered).PlanOffer!);
        Assert.Equal((Kesh("10000.00"), Kesh("19000.00")), (loan.Account!.PayoffOn(On), offer.Payoff));
        Assert.Equal(Codes.IllegalState, _stories.Refused(loan, _stories.Plan(Free, 12)).Code);
        var signed = LoanViews.Of(_stories.Do(loan, _stories.SignPlan(loan, On)));
        Assert.Equal((Dear, Hash, null), (signed.PlanTerms, signed.PlanSignature!.ContractHash, signed.PlanOffer));
        Assert.Equal(offer.Schedule, signed.Schedule);
    }

    [Fact]
    public void A_signature_holds_only_for_the_sum_that_was_read()
    {
        var (loan, sign) = (Offered, _stories.SignPlan(Offered, On));
        Assert.Equal(Codes.Conflict, _stories.Refused(_stories.Do(loan, _stories.Repay("p", "100.00", On)), sign).Code);
    }

    [Fact]
    public void An_offer_ends_when_it_is_declined_or_withdrawn_or_the_loan_is_repaid_and_after_thirty_days()
    {
        _stories.Unchanged(Offered, _stories.End(On.AddDays(29)));
        Assert.Equal(Codes.IllegalState, _stories.Refused(Offered, _stories.SignPlan(Offered, On.AddDays(31))).Code);
        ILoanCommand[] ends =
        [
            new DeclinePlan(Id, _stories.NextId, Borrower), new RejectProposal(Id, _stories.NextId, Admin),
            _stories.Repay("all", "10000.00", On), _stories.End(On.AddDays(30)),
        ];
        Assert.All(ends, end => Assert.Equal(Codes.IllegalState,
            _stories.Refused(_stories.Do(Offered, end), _stories.SignPlan(Offered, On)).Code));
    }

    [Fact]
    public void Interest_that_was_paid_ahead_is_principal_in_a_new_flat_plan()
    {
        var terms =
            Dear with { InterestRate = RateE4.FromPercent(24), EarlySettlementRebate = EarlySettlementRebate.ProRata };
        // The earlier release gave this payment no rebate.
        var lent = _stories.WithEarlierBeginnings().Lent(terms, "12000.00", 12, On);
        var loan = _stories.StoredRepayment(lent, "p", Kesh("11160.00"), On);
        Assert.Equal(Kesh("840.00"), loan.Account!.PayoffOn(On));
        var account = _stories.Replanned(loan, terms, 3, On).Account!;
        Assert.Equal((Kesh("840.00"), Kesh("890.40")), (account.PayoffOn(On), account.Outstanding));
        // A plan of an earlier release keeps its instalments free of interest, and gets the rest back.
        var earlier = _stories.Stored(loan, meta =>
            new LoanRescheduled(meta, loan.Key, Other, On, terms, 3, "flood", On.AddMonths(3)) { IsCostCapped = true });
        Assert.Equal(Kesh("3000.00"), earlier.Account!.Outstanding);
        var recounted =
            _stories.Stored(earlier, meta => new LoanRecounted(meta, loan.Key, On, Kesh("1980.00"), Kesh("1020.00")));
        Assert.Equal(Kesh("1020.00"), recounted.Account!.Outstanding);
        Assert.Equal(Kesh("890.40"), _stories.Do(earlier, _stories.End(On)).Account!.Outstanding);
    }

    [Theory]
    [InlineData(40, LoanStatus.Disbursed)]
    [InlineData(120, LoanStatus.Defaulted)]
    public void Instalments_that_are_paid_ahead_cure_a_loan_only_when_the_third_is_due(int daysLate, LoanStatus status)
    {
        var (on, flat) = (On.AddMonths(1).AddDays(daysLate), Plain with { Type = LoanType.Flat });
        var loan =
            _stories.Replanned(_stories.Do(_stories.Lent(Plain, "10000.00", 6, On), _stories.End(on)), flat, 6, on);
        var three = loan.Account!.Instalments.Where(one => !one.IsSettled).Take(3).ToList();
        foreach (var one in three)
            loan = _stories.Do(loan, _stories.Repay($"p{one.Number}", one.Outstanding.ToDecimalString(), on));
        var dueOn = three[^1].DueOn;
        _stories.Unchanged(loan, _stories.End(dueOn.AddDays(-1)));
        Assert.Equal((status, true, dueOn),
            (loan.Status, LoanViews.Of(loan).IsRescheduledNotCured, LoanDays.NextChangeOn(loan)));

        loan = _stories.Do(loan, _stories.End(dueOn));
        Assert.Equal((LoanStatus.Disbursed, false), (loan.Status, LoanViews.Of(loan).IsRescheduledNotCured));
        _stories.Unchanged(loan, _stories.End(dueOn));
    }

    [Fact]
    public void A_loan_shows_interest_as_principal_only_once_it_is_capitalised()
    {
        var terms = Plain with
        {
            InterestRate = RateE4.FromPercent(12),
            GracePeriod = 2,
            GraceMode = GraceMode.Capitalise,
        };
        var loan = _stories.Lent(terms, "10000.00", 6, On);
        Assert.Equal([Kesh("10000"), Kesh("10100"), Kesh("10201")], Enumerable.Range(0, 3).Select(month =>
            ((LoanView)loan.Answer(new LoanQueries.GetLoan(Id) { On = On.AddMonths(month) })).OutstandingPrincipal));
    }

    [Fact]
    public void A_default_lasts_under_a_new_plan_until_three_instalments_were_on_time()
    {
        var on = On.AddMonths(1).AddDays(120);
        var loan =
            _stories.Replanned(_stories.Do(_stories.Lent(Plain, "10000.00", 6, On), _stories.End(on)), Plain, 6, on);
        loan = _stories.Do(_stories.Do(loan, _stories.Repay("now", "1.00", on)), _stories.Repay("then", "1.00", On));
        for (var month = 1; month <= 3; month++)
        {
            Assert.Equal((LoanStatus.Defaulted, true), (loan.Status, Par90(loan).IsPositive));
            var next = LoanViews.Of(loan).NextDue!;
            loan = _stories.Do(loan, _stories.Repay($"m{month}", next.Amount.ToDecimalString(), next.On));
        }
        Assert.Equal((LoanStatus.Disbursed, false), (loan.Status, Par90(loan).IsPositive));

        static Money Par90(Loan one)
        {
            var view = LoanViews.Of(one);
            PortfolioLoan[] loans =
                [new(view.Status, view.OutstandingPrincipal, view.DaysPastDue, view.IsRescheduledNotCured)];
            return new PortfolioQuality(Kes, loans).Par90.Amount;
        }
    }
}
