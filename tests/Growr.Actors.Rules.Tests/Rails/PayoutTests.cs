using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Rails.PayoutCommands;
using static Growr.Actors.Tests.Rails.RailSamples;

namespace Growr.Actors.Tests.Rails;

public sealed class PayoutTests
{
    private static readonly EntityId Id = EntityId.Parse("coop/payouts/x1");
    private static readonly ActorId Node = ActorId.System;
    private static readonly CommandId Any = new("c");

    private static Payout Ready => Payout.Empty(Id).After(new OrderPayout(Id, Any, new("checker"), Order)).Run();

    /// <summary>The provider here would pay a repeated order again: the payout does not lean on its refusing one.
    /// </summary>
    [Fact]
    public void Whatever_is_lost_doubled_or_overtaken_it_is_paid_once_and_never_failed_after_it_was_paid()
    {
        var ends = new HashSet<PayoutStatus>();
        for (var seed = 0; seed < 2_000; seed++)
        {
            var (random, payout, now, paid) = (new Random(seed), Ready, Decisions.Now, 0);
            var news = new List<HearOfPayout>();
            for (var move = 0; move < 60; move++, now += TimeSpan.FromSeconds(random.Next(40)))
                if (random.Next(3) == 0 && Try(new BeginSend(Id, new($"s{move}"), Node)))
                {
                    var fate = random.Next(5);
                    paid += fate < 2 ? 1 : 0;
                    // 0: taken, 1: taken without an answer, 2: the node dies before it leaves.
                    if (fate is not (1 or 2))
                        news.Add(Heard(fate == 0 ? RailOutcome.Waiting : fate == 3 ? RailOutcome.NotSent
                            : RailOutcome.Refused, new($"s{move}")));
                }
                else if (random.Next(2) == 0)
                    Try(Heard(paid > 0 ? RailOutcome.Done : RailOutcome.NotFound));
                else if (news.Count > 0)
                    Try(news[random.Next(news.Count)]);
            Assert.True(paid <= 1 && (payout.Status == PayoutStatus.Paid) == (paid == 1 && payout.IsBooked), $"{seed}");
            ends.Add(payout.Status);

            bool Try(IPayoutCommand command)
            {
                if (payout.Decide(command, Decisions.Meta(command, now)) is Decision<IPayoutEvent>.Refused)
                    return false;
                payout = payout.After(command, now).Run();
                return true;
            }
        }
        Assert.Superset(new HashSet<PayoutStatus> { PayoutStatus.Paid, PayoutStatus.Failed }, ends);
    }

    [Fact]
    public void An_order_that_the_provider_does_not_know_yet_is_not_sent_again_and_a_refused_repeat_is_no_failure()
    {
        var sending = Ready.After(new BeginSend(Id, new("first"), Node));
        Assert.Equal(PayoutStatus.Sending, sending.After(Heard(RailOutcome.NotFound)).Status);
        Assert.Equal(PayoutStatus.Failed, sending.After(Heard(RailOutcome.Refused, new("first"))).Status);
        var again = sending.After(Heard(RailOutcome.NotFound), Decisions.Now + Payout.KnownAfter)
            .After(new BeginSend(Id, new("second"), Node));
        Assert.Equal(PayoutStatus.Sending, again.After(Heard(RailOutcome.Refused, new("second"))).Status);
    }

    [Fact]
    public void What_seems_unsent_after_a_day_is_left_to_people_and_is_sent_no_more()
    {
        var late = Decisions.Now + Payout.LeftToPeopleAfter;
        var left = Ready.After(new GiveUpPayout(Id, Any, Node), late);
        Assert.Equal((PayoutStatus.Ready, PayoutDoubt.ProviderSilent), (left.Status, left.Doubt));
        var send = new BeginSend(Id, Any, Node);
        Decisions.RefusalOf(left.Decide(send, Decisions.Meta(send, late.AddMinutes(-30))));
    }

    [Fact]
    public void Another_amount_a_used_reference_and_a_later_no_are_put_before_an_admin()
    {
        var (sending, done) = (Ready.After(new BeginSend(Id, Any, Node)), Heard(RailOutcome.Done));
        var other = sending.After(done with { Receipt = Receipt with { Amount = Amount + Amount } });
        Assert.Equal((PayoutDoubt.OtherAmount, null), (other.Doubt, other.PendingStep));
        var used = sending.After(done).AfterAnswer(new Replies.Refused(Any, new(Codes.Duplicate, "No.")));
        Assert.Equal((PayoutDoubt.ReferenceUsed, PayoutStatus.Accepted), (used.Doubt, used.Status));
        Assert.Equal(PayoutDoubt.FailedAfterAll, sending.After(done).Run().After(Heard(RailOutcome.Reversed)).Doubt);
    }

    [Fact]
    public void One_admins_withdrawal_is_refused_once_the_payout_has_a_doubt()
    {
        var ready = Payout.Empty(Id).After(new OrderPayout(Id, Any, new("checker"), Order)).Run();
        var silent = ready.After(new GiveUpPayout(Id, Any, Node), Decisions.Now + Payout.LeftToPeopleAfter);
        var withdraw = new DecidePayout(Id, Any, new("admin"), null) { IsWithdrawal = true };
        var later = new EventMeta(Id.Tenant, Any, "", withdraw.By, Decisions.Now + Payout.LeftToPeopleAfter);

        Assert.IsType<Decision<IPayoutEvent>.Accepted>(ready.Decide(withdraw, later));
        Assert.IsType<Decision<IPayoutEvent>.Refused>(silent.Decide(withdraw, later));
    }

    [Fact]
    public void Only_an_order_that_may_have_reached_this_account_uses_its_number_up()
    {
        var numbered = Order with { Attempt = new(new("l1"), PaymentDirection.Disbursement, 1) };
        var ready = Payout.Empty(Id).After(new OrderPayout(Id, Any, new("checker"), numbered)).Run();
        var sending = ready.After(new BeginSend(Id, Any, Node));
        var withdraw = new DecidePayout(Id, Any, new("admin"), null);
        var failed = sending.After(Heard(RailOutcome.Failed));
        var silent = sending.After(new GiveUpPayout(Id, Any, Node), Decisions.Now + Payout.LeftToPeopleAfter);
        Assert.Equal(1, Next(Order, ready.After(withdraw)));
        Assert.Equal(1, Next(Order, sending.After(Heard(RailOutcome.Refused, Any))));
        Assert.Equal(2, Next(Order, failed));
        Assert.Equal(2, Next(Order, sending.After(Heard(RailOutcome.Done))));
        Assert.Equal(2, Next(Order, silent.After(withdraw, Decisions.Now + Payout.LeftToPeopleAfter)));
        Assert.Equal(1, Next(Order with { Account = "another" }, failed));
        // Without a number, nothing is stored that the previous release cannot read.
        Assert.False(Ready.After(withdraw).IsUnsent);

        static int Next(PayoutOrder order, Payout earlier) =>
            PayoutAttempt.NumberOf(order, [(PayoutView)earlier.Answer(new GetPayout(Id))]);
    }

    private static HearOfPayout Heard(RailOutcome outcome, CommandId? send = null) =>
        new(Id, Any, Node, outcome, send, outcome == RailOutcome.Done ? Receipt : null, null);
}
