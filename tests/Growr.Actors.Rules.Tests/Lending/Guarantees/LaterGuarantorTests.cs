using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.GuaranteeStatus;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Admins propose Chebet for a loan of 60,000 that is paid out. Amina has 50 % of it, and Beth 30 %.</summary>
public sealed class LaterGuarantorTests
{
    private const int Chebet = 3;

    [Fact]
    public void She_is_asked_after_the_second_admin_and_is_liable_from_her_signature_and_cannot_withdraw()
    {
        var loan = GuaranteedLoan.Running();
        loan.Do(Propose(loan, "6000"));
        Assert.Equal((Listed, null), (loan[Chebet].Status, loan[Chebet].ToSign));
        Assert.Contains("does not wait", loan.Refusal(loan.Sign(Chebet)));
        Assert.Contains("your own proposal", loan.Refusal(new ConfirmProposal(Id, loan.NextId, Admin, loan.Today)));

        loan.Do(new ConfirmProposal(Id, loan.NextId, Other, loan.Today));
        Assert.Equal((Asked, null), (loan[Chebet].Status, loan.View.Proposal));
        Assert.Equal(Amounts("30000", "18000", "6000"), Of(loan.Do(loan.Sign(Chebet)), one => one.Exposure));
        Assert.Contains("until the payout", loan.Refusal(loan.Withdraw(Chebet)));
    }

    [Fact]
    public void A_card_binds_her_only_with_an_admin_and_until_then_the_other_stays()
    {
        var loan = GuaranteedLoan.Running();
        loan.Agree(Propose(loan, "30000", Amina)).Do(loan.Sign(Chebet, isByCard: true));
        Assert.Equal([GuaranteeStatus.Running, GuaranteeStatus.Running, Unconfirmed], StatusesOf(loan));
        loan.Do(new ConfirmGuarantee(Id, loan.NextId, Admin, Chebet));
        Assert.Equal([Released, GuaranteeStatus.Running, GuaranteeStatus.Running], StatusesOf(loan));
    }

    [Theory]
    [InlineData("rejected")]
    [InlineData("refused")]
    [InlineData("repaid")]
    public void Nothing_changes_for_the_others_unless_she_signs(string how)
    {
        var loan = GuaranteedLoan.Running();
        loan.Do(Propose(loan, "30000", Amina));
        if (how == "rejected")
            loan.Do(new RejectProposal(Id, loan.NextId, Other));
        else if (how == "refused")
            loan.Do(new ConfirmProposal(Id, loan.NextId, Other, loan.Today)).Do(loan.Withdraw(Chebet));
        else
            loan.Pay(loan.Payoff);
        var stays = how == "repaid" ? Ended : GuaranteeStatus.Running;
        Assert.Equal([stays, stays, Withdrawn], StatusesOf(loan));
    }

    [Fact]
    public void Only_a_running_loan_without_another_proposal_takes_one()
    {
        var loan = GuaranteedLoan.Signed();
        Assert.Contains("loan that is running", loan.Refusal(Propose(loan, "100")));
        loan.Agreed().PaidOut();
        Assert.Contains("up to 60000.00 KES", loan.Refusal(Propose(loan, "60001")));
        Assert.Contains("Another proposal", loan.Do(loan.Release(Beth)).Refusal(Propose(loan, "100")));
        loan.Do(new RejectProposal(Id, loan.NextId, Other));
        loan.Agree(new ProposeWriteOff(Id, loan.NextId, Admin, loan.Today, "gone") { IsEarly = true });
        Assert.Contains("loan that is running", loan.Refusal(Propose(loan, "100")));
    }

    [Fact]
    public void A_proposal_cannot_ask_a_guarantor_again_who_runs()
    {
        var loan = GuaranteedLoan.Running();
        var again = loan.Story.Correct(new(CorrectionKind.AddGuarantor) { Guarantee = Amina }, loan.Today);
        Assert.Contains("no such guarantee", loan.Refusal(again));
    }

    [Fact]
    public void On_a_late_loan_she_signs_for_the_arrears_and_gets_her_own_fourteen_days()
    {
        var loan = Demanded();
        loan.Agree(Propose(loan, "30000", Amina));
        var signature = loan.Sign(Chebet);
        Assert.Equal(Kesh("16503"), signature.Plan!.Overdue);
        Assert.Contains("has changed", loan.Refusal(signature with { Plan = signature.Plan with { Overdue = null } }));

        Assert.Equal(Amounts("0", "4950", "0"), Of(loan.Do(signature).Tell(), one => one.Due));
        Assert.Contains("14 days after", loan.After(13).Refusal(loan.Demand));
        Assert.Equal(Amounts("0", "4950", "8251"), Of(loan.After(1).Agree(loan.Demand), one => one.Due));
    }

    [Fact]
    public void Guarantees_beyond_the_loan_lower_all_shares_and_her_release_raises_none_again()
    {
        var loan = GuaranteedLoan.Running();
        loan.Agree(Propose(loan, "48000")).Do(loan.Sign(Chebet));
        Assert.Equal(Amounts("18750", "11250", "30000"), Of(loan, one => one.Exposure));
        Assert.Equal(Amounts("18750", "11250", "0"), Of(loan.Agree(loan.Release(Chebet)), one => one.Exposure));
    }

    [Theory]
    [InlineData(null, "12000", "2310")]
    [InlineData(Amina, "30000", "5776")]
    public void She_has_no_share_of_what_others_have_paid_before_her(int? replaces, string amount, string part)
    {
        var loan = Demanded();
        var beths = loan.Pay("4950", Beth);
        loan.Agree(Propose(loan, amount, replaces)).Do(loan.Sign(Chebet));
        Assert.InRange(loan[Chebet].Figures.Overdue.MinorUnits - Kesh(part).MinorUnits, 0, 100);
        var ofAll = Kesh("16503").MinorUnits * Kesh(amount).MinorUnits / Kesh("60000").MinorUnits;
        Assert.InRange(loan.Bounce(beths)[Chebet].Figures.Overdue.MinorUnits, ofAll - 100, ofAll + 100);
    }

    [Fact]
    public void Whoever_joins_or_is_replaced_no_other_part_rises_by_more_than_the_odd_coin()
    {
        foreach (var amount in (string[])["1", "12000", "30000"])
            foreach (var replaces in (int?[])[null, Amina])
                foreach (var payer in (int?[])[null, Amina, Beth])
                {
                    var loan = Demanded();
                    loan.Pay("3000", payer);
                    var before = loan.Agree(Propose(loan, amount, replaces)).Security.Guarantees;
                    loan.Do(loan.Sign(Chebet)).Pay("1", Chebet);
                    foreach (var (old, now) in before[..2].Select(one => (one.Figures, loan[one.Number].Figures)))
                        Assert.True(now.Due <= old.Due + Kesh("1") && now.Overdue <= old.Overdue + Kesh("1")
                            && now.Exposure <= old.Exposure + Kesh("1"), $"{amount} {replaces} {payer}");
                }
    }

    [Fact]
    public void She_signs_for_the_new_schedule_which_then_cannot_be_taken_back_under_her()
    {
        var loan = GuaranteedLoan.Running();
        loan.Agree(loan.Story.Plan(Declining with { InterestRate = RateE4.Zero }, 12));
        loan.Agree(Propose(loan, "30000", Amina));
        Assert.Equal(loan.View.EndDate, loan[Chebet].ToSign!.EndsOn);
        Assert.Equal((Released, null), (loan.Do(loan.Sign(Chebet))[Amina].Status, loan[Amina].RevivesUntil));

        Assert.Contains("Guarantor 3 has signed only", loan.Refusal(Undo(loan)));
        Assert.Contains("Guarantor 3 has signed only", loan.Refusal(Misentered(loan)));
        loan.Agree(loan.Release(Chebet)).Agree(Undo(loan));
    }

    [Fact]
    public void A_signature_that_still_waits_is_asked_for_again_when_its_schedule_is_undone()
    {
        var loan = GuaranteedLoan.Running();
        loan.Agree(loan.Story.Plan(Declining with { InterestRate = RateE4.Zero }, 12));
        loan.Agree(Propose(loan, "100")).Do(loan.Sign(Chebet, isByCard: true)).Agree(Undo(loan));
        Assert.Equal(Asked, loan[Chebet].Status);
    }

    [Fact]
    public void A_payout_that_is_entered_again_keeps_her_and_all_shares()
    {
        var loan = GuaranteedLoan.Running();
        loan.Agree(Propose(loan, "48000")).Do(loan.Sign(Chebet)).Do(Misentered(loan)).PaidOut("again");
        Assert.Equal(Amounts("18750", "11250", "30000"), Of(loan, one => one.Exposure));
    }

    [Fact]
    public void A_loan_whose_project_asks_for_no_security_takes_a_guarantor_who_ends_with_it()
    {
        var story = new LoanStories();
        var loan = story.Do(Loan.Empty(Id), ImportedLoanTests.Declining());
        var today = loan.Account!.AsOf;
        loan = story.Agree(
            loan, new NameGuarantor(Id, story.NextId, Admin, "sealed:her", "123", Kesh("100")) { Reason = "r" }, today);
        var plan = GuaranteeViews.Of(loan, today).Guarantees[0].ToSign;
        loan = story.Do(loan, new SignGuarantee(Id, story.NextId, Guaranteeing.Guarantor, 1, Hash, plan, false));
        Assert.Equal(GuaranteeStatus.Running, loan.Guarantees[0].Status);
        loan = story.Do(
            loan, new RegisterRepayment(Id, story.NextId, Admin, new("all"), loan.Account!.PayoffOn(today), today));
        Assert.Equal(Ended, loan.Guarantees[0].Status);
    }

    private static NameGuarantor Propose(GuaranteedLoan loan, string amount, int? replaces = null) =>
        loan.Name(amount) with { By = Admin, Replaces = replaces, Reason = "More cover" };

    private static ProposeCorrection Undo(GuaranteedLoan loan) =>
        loan.Story.Correct(new(CorrectionKind.UndoPlan), loan.Today);

    private static ReverseDisbursement Misentered(GuaranteedLoan loan) =>
        new(Id, loan.NextId, Admin, new("out"), "wrong") { EnteredWrongly = true };

    private static IEnumerable<GuaranteeStatus> StatusesOf(GuaranteedLoan loan) =>
        loan.Security.Guarantees.Select(one => one.Status);

    private static IEnumerable<Money> Of(GuaranteedLoan loan, Func<GuaranteeFigures, Money> figure) =>
        loan.Security.Guarantees.Select(one => figure(one.Figures));

    private static IEnumerable<Money> Amounts(params string[] amounts) => amounts.Select(amount => Kesh(amount));
}
