using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Investing.IntentStatus;
using static Growr.Actors.Tests.Investing.IntentExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Investing;

public sealed class ProjectInvestorTests
{
    /// <summary>Where each step leads from each status; every other cell is refused.</summary>
    private static readonly Dictionary<string, (Func<IIntentCommand> Command, Dictionary<IntentStatus, IntentStatus> Leads)> Table = new()
    {
        ["approveInvestor"] = (Approve, new() { [Requested] = Invited }),
        ["rejectInvestor"] = (Reject, new() { [Requested] = RejectedByOriginator, [Invited] = RejectedByOriginator, [Confirmed] = RejectedByOriginator }),
        ["acceptInvitation"] = (() => Accept(6_000, "hash-2"), new() { [Invited] = Confirmed, [Confirmed] = Confirmed }),
        ["rejectInvitation"] = (StepBack, new() { [Invited] = RejectedByInvestor, [Confirmed] = RejectedByInvestor }),
        ["signContract"] = (() => Sign(), new() { [Confirmed] = Signed }),
        ["countersignContract"] = (() => Countersign(), new() { [Signed] = Signed, [Funded] = Funded }),
        ["withdrawIntent"] = (Withdraw, new() { [Signed] = Withdrawn }),
    };

    [Fact]
    public void An_intent_goes_only_where_the_table_says()
    {
        foreach (var (name, (command, leads)) in Table)
            foreach (var status in Enum.GetValues<IntentStatus>())
            {
                var (state, asked) = (In(status), command());
                Assert.Equal(status, state.Intents[^1].Status);
                if (leads.TryGetValue(status, out var to)) Assert.Equal((name, status, to), (name, status, state.After(asked).Intents[^1].Status));
                else Assert.Equal((name, status, Codes.IllegalState), (name, status, Decisions.RefusalOf(state.Decide(asked, Decisions.Meta(asked))).Code));
            }
    }

    [Fact]
    public void One_intent_at_a_time_is_active_and_after_its_end_another_may_begin()
    {
        foreach (var status in Enum.GetValues<IntentStatus>())
        {
            var (state, isOver) = (In(status), status is Settled or RejectedByOriginator or RejectedByInvestor or Expired or Withdrawn);
            if (isOver) Assert.Equal(["pair.1", "pair.2"], state.After(Request()).Intents.Select(one => one.Id.Value));
            else Assert.Equal(Codes.Duplicate, RefusalOf(state, Request()).Code);
            if (isOver) Assert.Equal(Invited, state.After(Invite()).Intents[1].Status);
            else if (status == Requested) Assert.Equal(Invited, Assert.Single(state.After(Invite()).Intents).Status);
            else Assert.Equal(Codes.Duplicate, RefusalOf(state, Invite()).Code);
        }
    }

    [Fact]
    public void Another_amount_makes_another_contract_and_the_old_one_is_void()
    {
        var again = In(Confirmed).After(Accept(6_000, "hash-2"));
        Assert.Equal(["hash-1", "hash-2"], again.Intents[0].Contracts.Select(one => one.Commitment.Hash));
        Assert.Equal(Codes.Conflict, RefusalOf(again, Sign("hash-1")).Code);
        Assert.Equal(Signed, again.After(Sign("hash-2")).Intents[0].Status);
        var same = Accept(6_000, "hash-2");
        Decisions.IsAlreadyDone(again.Decide(same, Decisions.Meta(same)));
    }

    [Fact]
    public void The_amount_is_one_the_source_takes()
    {
        foreach (var (shillings, code) in (ValueTuple<long, string>[])[(99, Codes.LimitExceeded), (80_001, Codes.LimitExceeded)])
            Assert.Equal(code, RefusalOf(In(Invited), Accept(shillings)).Code);
        var dollars = Accept() with { Commitment = Accept().Commitment with { Amount = Money.Parse("100", Currency.Parse("USD")) } };
        Assert.Equal(Codes.Validation, RefusalOf(In(Invited), dollars).Code);
        Assert.Equal(Confirmed, In(Invited).After(Accept(100)).After(Accept(80_000)).Intents[0].Status);
    }

    [Fact]
    public void The_originator_signs_the_contract_that_the_investor_signed_and_once()
    {
        Assert.Equal(Codes.Conflict, RefusalOf(In(Signed), Countersign("hash-0")).Code);
        var both = In(Signed).After(Countersign());
        Assert.Equal(("did:key:investor", "did:key:coop"), (both.Intents[0].Contract!.Investor!.Did, both.Intents[0].Contract!.Originator!.Did));
        Decisions.IsAlreadyDone(both.Decide(Countersign(), Decisions.Meta(Countersign())));
    }

    [Fact]
    public void An_intent_ends_after_thirty_idle_days_or_when_its_project_takes_no_money_any_more()
    {
        foreach (var status in (IntentStatus[])[Requested, Invited, Confirmed])
        {
            Assert.Equal(status, In(status).After(EndDay(Today.AddDays(29))).Intents[0].Status);
            Assert.Equal(Expired, In(status).After(EndDay(Today.AddDays(30))).Intents[0].Status);
        }
        Assert.Equal(Signed, In(Signed).After(EndDay(End.AddDays(-1))).Intents[0].Status);
        Assert.Equal(Expired, In(Signed).After(EndDay(End)).Intents[0].Status);
        foreach (var status in (IntentStatus[])[Funded, Settled, Withdrawn]) Assert.Equal(status, In(status).After(EndDay(End.AddDays(99))).Intents[0].Status);
    }

    [Fact]
    public void Money_says_where_a_signed_intent_stands_also_when_it_is_taken_back()
    {
        var funded = In(Signed).After(Note(5, 3_000));
        Assert.Equal((Funded, Kes(3_000)), (funded.Intents[0].Status, funded.Intents[0].Capital!.Funded));
        Assert.Equal(Signed, funded.After(Note(6, 0)).Intents[0].Status);
        Assert.Equal(Funded, In(Settled).After(Note(7, 5_000)).Intents[0].Status);
        // An older word that comes late, and one that says the same, change nothing.
        Decisions.IsAlreadyDone(funded.Decide(Note(4, 1), Decisions.Meta(Note(4, 1))));
        Decisions.IsAlreadyDone(funded.Decide(Note(9, 3_000), Decisions.Meta(Note(9, 3_000))));
    }

    [Fact]
    public void Money_that_came_before_the_signature_is_noted_and_counts_with_it()
    {
        var early = In(Confirmed).After(Note(5, 3_000));
        Assert.Equal(Confirmed, early.Intents[0].Status);
        Assert.Equal(Funded, early.After(Sign()).Intents[0].Status);
        Assert.Equal((Withdrawn, Kes(3_000)), In(Withdrawn).After(Note(5, 3_000)).Intents[0] is var late ? (late.Status, late.Capital!.Funded) : default);
    }

    [Fact]
    public void What_was_said_and_every_step_stay()
    {
        var ended = In(Requested).After(Invite() with { Note = "welcome" }).After(Accept()).After(Accept(6_000, "hash-2")).After(StepBack()).Intents[0];
        Assert.Equal(["sealed words", "welcome", "sealed reason"], ended.Messages.Select(one => one.Text));
        Assert.Equal([Requested, Invited, Confirmed, Confirmed, RejectedByInvestor], ended.History.Select(step => step.Status));
        Assert.Equal([Investor, Admin, Investor, Investor, Investor], ended.History.Select(step => step.By));
    }

    [Fact]
    public void The_account_for_repayments_can_change_each_month_for_thirty_years()
    {
        var state = In(Funded);
        for (var month = 1; month <= 360; month++)
        {
            var ask = new IntentCommands.AskForAccount(Pair, new($"ask-{month}"), Investor, First, $"box {month}");
            var check = new IntentCommands.CheckAccount(Pair, new($"check-{month}"), Admin, First, ask.Address);
            state = state.After(ask).After(check with { IsApproved = true });
        }

        Assert.Equal(("box 1", "box 360"), (state.Intents[0].AccountAfter(1), state.Intents[0].AccountAfter(360)));
    }

    [Fact]
    public void An_intent_of_somebody_else_is_not_there()
    {
        var foreign = Approve() with { IntentId = new IntentId("other.1") };
        Assert.Equal(Codes.NotFound, RefusalOf(In(Requested), foreign).Code);
        Assert.IsType<Replies.Absent>(ProjectInvestor.Empty(Pair).Answer(new IntentQueries.GetIntents(Pair)));
    }

    private static Refusal RefusalOf(ProjectInvestor state, IIntentCommand command) => Decisions.RefusalOf(state.Decide(command, Decisions.Meta(command)));
}
