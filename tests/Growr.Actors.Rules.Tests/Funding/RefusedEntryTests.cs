using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

/// <summary>Entries of capital whose reference belongs to other money.</summary>
public sealed class RefusedEntryTests
{
    private static readonly FundingCommands.Refund Back = Refund("r", 6_000, proof: "OUT-1");

    [Fact]
    public void Capital_that_came_leaves_no_row() => ChangesNothing(Funded(), Fund("again", 5_000));

    [Fact]
    public void A_refund_leaves_no_row() => ChangesNothing(Funded(), Back);

    [Fact]
    public void Unmatched_money_goes_on_waiting()
    {
        var chain = Source("chain") with { NetworkName = FundingNetwork.Bitcoin };
        ChangesNothing(Funded().After(Register(chain)).After(Fund("u", 4_000, null)).Run(), Assign("u", "chain"));
    }

    [Fact]
    public void A_proposal_goes_on_waiting_and_can_be_approved_once_the_reference_is_free()
    {
        var refused = ChangesNothing(Funded().After(Back with { Proposal = new() }), Back);

        Assert.Single(refused.View().Waiting());
        Assert.Equal(Kes(4_000), refused.After(Back).Run().Capital!.Junior);
    }

    [Fact]
    public void A_refund_out_of_order_goes_on_waiting_for_its_second_admin()
    {
        var row = Funded().After(Back).Rows.Find(Back.FundingKey)!.Row;
        var proposed = Funded().After(new FundingCommands.ProposeRefund(Account, Next(), Admin, row, "It has left."));

        var refused = ChangesNothing(
            proposed, new FundingCommands.ConfirmRefund(Account, Next(), new("second"), row.Key));

        Assert.Null(Assert.Single(refused.View().OutOfOrder ?? []).ConfirmedBy);
    }

    [Fact]
    public void One_that_an_earlier_release_has_stored_is_not_listed_and_its_proposal_stays_ended()
    {
        var before = Funded().After(Back with { Proposal = new() });
        var announced = (FundingEvents.FundingAnnounced)Assert.Single(
            Decisions.EventsOf(FundingAccountTests.Decide(before, Back)));

        var after = before.Apply(announced with { IsTentative = false }).Run(Used);

        Assert.Equal(before.View().Rows.ToList(), after.View().Rows.ToList());
        Assert.Equal(before.Balance, after.Balance);
        Assert.Empty(after.View().Waiting());
        Assert.Equal(after.Rows.Booked[1], Assert.Single(after.View().Refused ?? []));
    }

    [Fact]
    public void A_row_that_is_booked_meanwhile_keeps_its_place_in_the_books()
    {
        var both = Funded().After(Fund("again", 5_000)).After(Refund("cash", 1_000));

        Assert.Equal((1, 1), (both.Rows.Places[new("cash")], both.Run(Used).Rows.Places[new("cash")]));
    }

    [Fact]
    public void Deposits_become_cash_only_with_a_refund_that_is_granted()
    {
        var (account, loans) = (Pool.Of(("j", 10_000)).Lend(6_000), Pool.Loans(lost: 6_000, deposits: 1_800));

        account.Refuses(Pool.Back("j", 5_801, loans));

        Assert.Equal(Kes(1_800), account.After(Pool.Back("j", 5_800, loans)).Balance.DepositsUsed);
    }

    private static FundingAccount ChangesNothing(FundingAccount before, IFundingCommand command)
    {
        var after = before.After(command).Run(Used);
        Assert.Equal(before.View().Rows.ToList(), after.View().Rows.ToList());
        Assert.Equal((before.Balance, before.Capital!.Junior), (after.Balance, after.Capital!.Junior));
        return after;
    }

    private static object Used(object claim) => new Replies.Refused(Next(), new Refusal(Codes.Duplicate, "Used."));
}
