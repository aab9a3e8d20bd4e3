using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Marketplace.Remote.RemoteIntentCommands;
using static Growr.Actors.Tests.Marketplace.Remote.RemoteSamples;

namespace Growr.Actors.Tests.Marketplace.Remote;

public sealed class RemoteIntentTests
{
    private static readonly EntityId Id = EntityId.Parse("node/remote/one");
    private static readonly CommandId Step = new("step");
    private static readonly ActorId By = new("investor");
    private static readonly Request Asking = new(Id, Step, By, "box");
    private static readonly Commit Accepting = new(Id, Step, By, "box", Terms);
    private static readonly Sign Signing = new(Id, Step, By, "box", "hash");
    private static readonly Leave Leaving = new(Id, Step, By, "box");
    private static readonly IRemoteIntentCommand[] Steps = [Asking, Accepting, Signing, Leaving];

    [Theory]
    [InlineData(null, "RequestInvitation")]
    [InlineData(IntentStatus.Requested, "")]
    [InlineData(IntentStatus.Invited, "AcceptInvitation RejectInvitation")]
    [InlineData(IntentStatus.Confirmed, "AcceptInvitation SignContract RejectInvitation")]
    [InlineData(IntentStatus.Signed, "WithdrawIntent")]
    [InlineData(IntentStatus.Funded, "")]
    [InlineData(IntentStatus.Settled, "RequestInvitation")]
    [InlineData(IntentStatus.Expired, "RequestInvitation")]
    public void The_status_decides_which_steps_can_be_taken(IntentStatus? status, string actions) =>
        Assert.Equal(actions, string.Join(' ', Steps.Where(step => CodeOf(At(status), step) is null)
            .Select(step => At(status).After(step).Step!.Action)));

    [Fact]
    public void One_step_is_open_until_its_own_answer_comes()
    {
        var waiting = At(IntentStatus.Confirmed).After(Signing)
            .After(new EndStep(Id, Step, By, new("earlier"), "no"))
            .After(Heard(Said(IntentStatus.Confirmed)) with { Answers = new("earlier") });

        Assert.All(Steps, step => Assert.Equal(Codes.IllegalState, CodeOf(waiting, step)));
        Assert.True(waiting.Binds);
        Assert.Null(waiting.After(Answer(Said(IntentStatus.Signed))).Step);
    }

    [Theory]
    [InlineData(0, null, IntentStatus.Requested)]
    [InlineData(1, IntentStatus.Invited, IntentStatus.Confirmed)]
    [InlineData(2, IntentStatus.Confirmed, IntentStatus.Funded)]
    [InlineData(3, IntentStatus.Signed, IntentStatus.Withdrawn)]
    public void A_step_that_is_given_up_has_failed_unless_a_statement_shows_it(
        int step, IntentStatus? before, IntentStatus after)
    {
        var (waiting, end) = (At(before).After(Steps[step]), new GiveUp(Id, Step, By, Step, "too late"));

        Assert.Equal("too late", waiting.After(end).Refusal);
        Assert.True(waiting.After(Heard(Said(after))).After(end) is { Step: null, Refusal: null });
    }

    [Fact]
    public void A_step_is_repeated_for_25_days()
    {
        var step = At(null).After(Asking).Step!;

        Assert.False(step.IsOverdue(Decisions.Now.AddDays(25).AddSeconds(-1)));
        Assert.True(step.IsOverdue(Decisions.Now.AddDays(25)));
    }

    [Fact]
    public void A_lender_who_states_less_is_behind_and_the_newer_statement_is_kept()
    {
        var (funded, unpaid) = (Said(IntentStatus.Funded), Said(IntentStatus.Signed));
        foreach (var less in new[] { null, funded with { Version = 4 }, unpaid with { Version = 9 } })
        {
            var behind = At(IntentStatus.Funded).After(Heard(less));

            Assert.Equal((true, funded), (behind.IsBehind, behind.Kept));
            Assert.False(behind.After(Heard(Said(IntentStatus.Settled))).IsBehind);
        }
    }

    [Fact]
    public void A_statement_that_supersedes_a_former_hosts_counts_whatever_that_one_has_stated()
    {
        var present = Said(IntentStatus.Signed);
        var behind = At(IntentStatus.Signed)
            .After(Heard(Said(IntentStatus.Funded) with { Version = long.MaxValue })).After(Heard(present));
        Assert.True(behind.IsBehind);

        var after = behind.After(Heard(present) with { Supersedes = true });

        Assert.Equal((false, present), (after.IsBehind, after.Kept));
    }

    [Theory, InlineData(IntentStatus.Confirmed, false), InlineData(IntentStatus.Signed, true)]
    public void A_new_host_must_know_the_investors_signature(IntentStatus status, bool knows)
    {
        var signed = At(IntentStatus.Confirmed).After(Signing)
            .After(Heard(Said(IntentStatus.Signed)) with { Answers = Step });

        Assert.Equal(knows, signed.IsSignedIn([new(signed.Kept!.Intent.Id, status)]));
        Assert.False(signed.IsSignedIn([]));
    }

    [Fact]
    public void The_same_statement_stores_nothing() => Assert.Empty(Decisions.EventsOf(
        At(IntentStatus.Funded).Decide(Heard(Said(IntentStatus.Funded)), Decisions.Meta(Asking))));

    [Fact]
    public void Another_place_to_pay_is_noticed_also_after_a_gap_and_when_it_is_changed_back()
    {
        var changed = At(IntentStatus.Signed).After(Heard(Signed(one => one with { PayTo = null })))
            .After(Heard(Signed(one => one with { PayTo = "thief" })));

        Assert.False(At(IntentStatus.Signed).HasChangedPayTo);
        Assert.True(changed.HasChangedPayTo);
        Assert.True(changed.After(Heard(Said(IntentStatus.Signed))).HasChangedPayTo);
    }

    [Fact]
    public void Only_the_stated_contract_for_the_accepted_terms_is_signed()
    {
        var less = At(IntentStatus.Invited).After(Accepting with { Terms = Terms with { Amount = Kes(50) } })
            .After(Answer(Said(IntentStatus.Confirmed)));
        var dollars = Accepting with { Terms = Terms with { Amount = new(500, Currency.Parse("USD")) } };

        Assert.Equal(Codes.Conflict, CodeOf(less, Signing));
        Assert.Equal(Codes.Conflict, CodeOf(At(IntentStatus.Confirmed), Signing with { ContractHash = "earlier" }));
        Assert.Equal(Codes.Validation, CodeOf(less, dollars));
        Assert.Null(CodeOf(less.After(Accepting).After(Answer(Said(IntentStatus.Confirmed))), Signing));
    }

    [Fact]
    public void A_contract_that_is_swapped_after_signing_is_noticed()
    {
        var signed = At(IntentStatus.Confirmed).After(Signing).After(Answer(Said(IntentStatus.Signed)));

        Assert.False(signed.HasOtherTerms);
        Assert.True(signed.After(Heard(Signed(one => one with { ContractHash = "other" }))).HasOtherTerms);
    }

    [Fact]
    public void A_new_intent_cannot_carry_other_terms_past_the_check()
    {
        var said = Said(IntentStatus.Confirmed);
        var other = said with { Intent = said.Intent with { Id = new("i.2"), Terms = new(Kes(50_000), "junior") } };

        Assert.Equal(Codes.Conflict, CodeOf(At(IntentStatus.Invited).After(Accepting).After(Answer(other)), Signing));
    }

    [Fact]
    public void The_senior_terms_that_came_with_a_contract_count_until_the_investor_asks_for_another()
    {
        var other = Promise with { Rate = RateE4.FromPercent(1) };
        var offered = At(IntentStatus.Invited).After(Accepting).After(Answer(With(IntentStatus.Confirmed, Promise)));
        var signed = offered.After(Signing).After(Answer(With(IntentStatus.Signed, Promise)));

        Assert.False(signed.HasOtherTerms);
        Assert.Equal(Codes.Conflict, CodeOf(offered.After(Heard(With(IntentStatus.Confirmed, other))), Signing));
        StatementFacts[] lies =
        [
            With(IntentStatus.Funded, other), With(IntentStatus.Funded, null),
            With(IntentStatus.Confirmed, other, "new"),
        ];
        Assert.All(lies.Select(lie => signed.After(Heard(lie))),
            after => Assert.Equal((true, Promise), (after.HasOtherTerms, after.PromiseOf(new("i.1")))));
        var again = offered.After(Accepting).After(Answer(With(IntentStatus.Confirmed, other, "new")));
        Assert.Equal((false, other), (again.HasOtherTerms, again.PromiseOf(new("i.1"))));

        static StatementFacts With(IntentStatus status, SeniorPromise? promise, string hash = "hash") =>
            Said(status) with { Intent = Said(status).Intent with { Promise = promise, ContractHash = hash } };
    }

    [Fact]
    public void A_waiver_needs_capital_and_counts_only_once_the_lender_has_taken_it()
    {
        var waive = new Waive(Id, Step, By, "box", new(2026, 10, 1));
        var waiting = At(IntentStatus.Funded).After(waive);

        Assert.Equal(Codes.IllegalState, CodeOf(At(IntentStatus.Signed), waive));
        Assert.Null(waiting.After(new EndStep(Id, Step, By, Step, "no")).WaivedUntil);
        Assert.Null(waiting.After(new GiveUp(Id, Step, By, Step, "late")).WaivedUntil);
        Assert.Equal(waive.Until, waiting.After(Answer(Said(IntentStatus.Funded))).WaivedUntil);
    }

    private static StatementFacts Signed(Func<IntentFacts, IntentFacts> change) =>
        Said(IntentStatus.Signed) with { Intent = change(Said(IntentStatus.Signed).Intent) };

    private static RemoteIntent At(IntentStatus? status) =>
        RemoteIntent.Empty(Id).After(Heard(status is { } known ? Said(known) : null));

    private static Hear Heard(StatementFacts? facts) => new(Id, new("visit"), ActorId.System, facts);

    private static Hear Answer(StatementFacts facts) => Heard(facts) with { Answers = Step };

    private static string? CodeOf(RemoteIntent intent, IRemoteIntentCommand command) =>
        (intent.Decide(command, Decisions.Meta(command)) as Decision<IRemoteIntentEvent>.Refused)?.Refusal.Code;
}
