using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Issuing;
using static Growr.Actors.Tests.Support.Decisions;

namespace Growr.Actors.Tests.Identity.Issuing;

public sealed class IssuerTests
{
    private static readonly EntityId Id = IssuingGateway.IdOf(new TenantId("coop"));
    private static readonly EventMeta Meta = Support.Samples.Meta("coop");

    [Fact]
    public void A_credential_gets_the_first_free_place_from_a_random_one_on()
    {
        var issuer = After(Reserve("a", IdentityLimits.StatusEntries - 1), Reserve("b", IdentityLimits.StatusEntries - 1), Reserve("c", IdentityLimits.StatusEntries - 1));
        Assert.Equal([IdentityLimits.StatusEntries - 1, 0, 1], Listed(issuer).Select(one => one.StatusIndex));
    }

    [Fact]
    public void A_page_has_what_is_meant_and_says_whether_more_of_it_follows()
    {
        var issuer = After(Reserve("a"), Reserve("b") with { HolderThumbprint = "other" }, Reserve("c"), Reserve("d"), Set("d", CredentialState.Revoked));
        var list = new IssuerQueries.ListIssued(Id, null, 1) { Holders = ["thumbprint"], Category = "kyc", State = CredentialState.Valid };
        var (first, second) = (Assert.IsType<IssuedPage>(issuer.Answer(list)), Assert.IsType<IssuedPage>(issuer.Answer(list with { After = "a" })));
        Assert.Equal(("a", true), (Assert.Single(first.Items).Id, first.HasMore));
        Assert.Equal(("c", false), (Assert.Single(second.Items).Id, second.HasMore));
        Assert.Empty(Assert.IsType<IssuedPage>(issuer.Answer(list with { Category = "ownership" })).Items);
    }

    [Fact]
    public void A_kind_that_is_switched_off_is_issued_by_nobody_but_the_node_itself()
    {
        var issuer = After(new IssuerCommands.SetOffer(Id, new CommandId("off"), new ActorId("admin"), new CategoryOffer("kyc", IsOpen: false, Price: null)));
        Assert.Equal(Codes.Forbidden, RefusalOf(issuer.Decide(Reserve("a"), Meta)).Code);
        Assert.IsType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(Reserve("a") with { By = ActorId.System }, Meta));
        Assert.Equal(8, Assert.IsType<CategoryOffers>(issuer.Answer(new IssuerQueries.GetOffers(Id))).Offers.Count(one => one.IsOpen));
    }

    [Fact]
    public void A_revoked_credential_never_comes_back()
    {
        var issuer = After(Reserve("a"), Set("a", CredentialState.Revoked));
        Assert.Equal(Codes.IllegalState, RefusalOf(issuer.Decide(Set("a", CredentialState.Valid), Meta)).Code);
        Assert.Equal(Codes.IllegalState, RefusalOf(issuer.Decide(Set("a", CredentialState.Suspended), Meta)).Code);
    }

    [Fact]
    public void What_was_replaced_may_still_be_revoked_and_nothing_else()
    {
        var issuer = After(Reserve("a", 5), Set("a", CredentialState.Superseded));
        foreach (var state in (CredentialState[])[CredentialState.Valid, CredentialState.Suspended]) Assert.Equal(Codes.IllegalState, RefusalOf(issuer.Decide(Set("a", state), Meta)).Code);
        var revoked = After(Reserve("a", 5), Set("a", CredentialState.Superseded), Set("a", CredentialState.Revoked));
        Assert.Equal([new StatusEntry(5, 1)], Assert.IsType<StatusEntries>(revoked.Answer(new IssuerQueries.GetStatusEntries(Id))).Entries);
    }

    [Fact]
    public void The_list_shows_what_does_not_stand_and_nothing_else()
    {
        var issuer = After(Reserve("a", 5), Reserve("b", 9), Reserve("c", 7), Set("b", CredentialState.Suspended), Set("a", CredentialState.Revoked), Set("c", CredentialState.Suspended), Set("c", CredentialState.Valid));
        var entries = Assert.IsType<StatusEntries>(issuer.Answer(new IssuerQueries.GetStatusEntries(Id)));
        Assert.Equal([new StatusEntry(5, 1), new StatusEntry(9, 2)], entries.Entries);
        Assert.Equal(4, entries.Changes);
    }

    [Fact]
    public void What_was_set_already_is_done_and_what_was_never_issued_is_not_found()
    {
        Assert.IsType<Decision<IIssuerEvent>.AlreadyDone>(After(Reserve("a")).Decide(Set("a", CredentialState.Valid), Meta));
        Assert.Equal(Codes.NotFound, RefusalOf(After().Decide(Set("a", CredentialState.Revoked), Meta)).Code);
    }

    [Fact]
    public void What_no_issuer_may_reserve_is_refused()
    {
        Assert.Equal(Codes.Validation, RefusalOf(After().Decide(Reserve("a") with { Category = "shoes" }, Meta)).Code);
        Assert.Equal(Codes.Validation, RefusalOf(After().Decide(Reserve("a") with { ValidityMonths = 0 }, Meta)).Code);
        Assert.Equal(Codes.Validation, RefusalOf(After().Decide(Reserve("a") with { ValidityMonths = IdentityLimits.ValidityMonthsMax + 1 }, Meta)).Code);
        Assert.Equal(Codes.Validation, RefusalOf(After().Decide(Reserve("a", -1), Meta)).Code);
        Assert.Equal(Codes.Validation, RefusalOf(After().Decide(Reserve("a", IdentityLimits.StatusEntries), Meta)).Code);
        Assert.Equal(Codes.Duplicate, RefusalOf(After(Reserve("a")).Decide(Reserve("a"), Meta)).Code);
    }

    [Fact]
    public void Keys_that_were_retired_are_remembered_and_there_are_so_many_at_most()
    {
        var rotate = new IssuerCommands.RotateKey(Id, new CommandId("rotate"), new ActorId("admin"));
        var issuer = After([.. Enumerable.Repeat(rotate, IdentityLimits.IssuerKeysMax - 1)]);
        Assert.Equal(Enumerable.Repeat(Meta.At, IdentityLimits.IssuerKeysMax - 1), Assert.IsType<IssuerKeys>(issuer.Answer(new IssuerQueries.GetKeys(Id))).RetiredAt);
        Assert.Equal(Codes.LimitExceeded, RefusalOf(issuer.Decide(rotate, Meta)).Code);
    }

    [Fact]
    public void A_credential_for_another_takes_over_its_times_and_how_it_stands()
    {
        var later = Meta with { At = Meta.At.AddDays(40) };
        var issuer = After(Reserve("a", 5), Set("a", CredentialState.Suspended));
        issuer = Assert.IsType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(Reserve("b", 5) with { InPlaceOf = 5 }, later)).Events.Aggregate(issuer, (state, @event) => state.Apply(@event));
        var (old, next) = (Listed(issuer).First(), Listed(issuer).Last());
        Assert.Equal((old.IssuedAt, old.ExpiresAt, CredentialState.Suspended, "a"), (next.IssuedAt, next.ExpiresAt, next.State, next.Replaces));
        Assert.Equal(Codes.NotFound, RefusalOf(issuer.Decide(Reserve("c") with { InPlaceOf = 99 }, later)).Code);
        Assert.Equal(Codes.IllegalState, RefusalOf(After(Reserve("a", 5), Set("a", CredentialState.Revoked)).Decide(Reserve("b") with { InPlaceOf = 5 }, later)).Code);
        Assert.Equal(Codes.IllegalState, RefusalOf(issuer.Decide(Reserve("c") with { InPlaceOf = 5 }, Meta with { At = old.ExpiresAt })).Code);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    [InlineData("c")]
    public void A_credential_is_revoked_under_each_key_that_its_holder_has_had_and_nothing_else(string id)
    {
        var issuer = After(Reserve("a", 1, "cow"), Reserve("b", 2) with { InPlaceOf = 1 }, Set("a", CredentialState.Superseded), Reserve("c", 3) with { InPlaceOf = 2 }, Reserve("d", 4, "cow"), Set(id, CredentialState.Revoked));
        Assert.Equal([CredentialState.Revoked, CredentialState.Revoked, CredentialState.Revoked, CredentialState.Valid], Listed(issuer).Select(one => one.State));
    }

    [Theory]
    [InlineData(CredentialState.Suspended, CredentialState.Suspended)]
    [InlineData(CredentialState.Valid, CredentialState.Superseded)]
    public void The_list_shows_a_replaced_copy_as_suspended_while_the_new_one_is(
        CredentialState last, CredentialState listed)
    {
        var issuer = After(
        [
            Reserve("a", 1), Reserve("b", 2) with { InPlaceOf = 1 }, Set("a", CredentialState.Superseded),
            .. new[] { CredentialState.Suspended, last }.Distinct().Select(state => Set("b", state)),
        ]);
        var (entries, _) = (StatusEntries)issuer.Answer(new IssuerQueries.GetStatusEntries(issuer.Id));
        Assert.Equal(new StatusEntry(1, Issuer.ValueOf(listed)), entries[0]);
        Assert.Equal([CredentialState.Superseded, last], Listed(issuer).Select(one => one.State));
    }

    [Fact]
    public void While_a_credential_stands_under_two_keys_it_is_suspended_and_resumed_under_both()
    {
        var suspended = After(Reserve("a", 1), Reserve("b", 2) with { InPlaceOf = 1 }, Set("a", CredentialState.Suspended));
        Assert.All(Listed(suspended), one => Assert.Equal(CredentialState.Suspended, one.State));
        var resumed = After(Reserve("a", 1), Reserve("b", 2) with { InPlaceOf = 1 }, Set("b", CredentialState.Suspended), Set("a", CredentialState.Superseded), Set("b", CredentialState.Valid));
        Assert.Equal([CredentialState.Superseded, CredentialState.Valid], Listed(resumed).Select(one => one.State));
    }

    [Fact]
    public void How_a_credential_stands_now_says_the_newest_that_was_issued_in_its_place()
    {
        var issuer = After(Reserve("a", 1, "cow"), Reserve("b", 2) with { InPlaceOf = 1 }, Reserve("c", 3, "cow"), Reserve("d", 4) with { InPlaceOf = 2 });
        Assert.Equal(["d", "d", "c", "d"], Enumerable.Range(1, 4).Select(place => NewestAt(place)!.Id));
        Assert.Null(NewestAt(5));

        IssuedCredential? NewestAt(int place) => Assert.IsType<IssuedPage>(issuer.Answer(new IssuerQueries.GetIssuedAt(Id, place) { IsNewest = true })).Items.SingleOrDefault();
    }

    [Fact]
    public void What_was_issued_before_about_the_same_ends_and_nothing_else()
    {
        var issuer = After(Reserve("a", 1, "cow"), Reserve("b", 2, "goat"), Reserve("c", 3, "cow"), Set("c", CredentialState.Suspended), Reserve("d", 4, "cow"), Reserve("e", 5, "cow"), Reserve("f", 6));
        var end = new IssuerCommands.EndFormer(Id, new CommandId("end"), new ActorId("admin"), "d", "cow");
        issuer = Assert.IsType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(end, Meta)).Events.Aggregate(issuer, (state, @event) => state.Apply(@event));
        Assert.Equal(["a", "c"], Listed(issuer).Where(one => one.State == CredentialState.Superseded).Select(one => one.Id));
        Assert.All(Listed(issuer).Where(one => one.Id is not ("a" or "c")), one => Assert.Equal(CredentialState.Valid, one.State));

        // A repeat that is late does no harm, and is told the same.
        Assert.IsType<Decision<IIssuerEvent>.AlreadyDone>(issuer.Decide(end, Meta));
        Assert.Equal([1, 3], Assert.IsType<IssuerReplies.Ended>(issuer.Reply(end, new Replies.Done(end.CommandId, 9))).StatusIndexes);
        Assert.IsType<Decision<IIssuerEvent>.AlreadyDone>(issuer.Decide(end with { CredentialId = "unknown" }, Meta));
        Assert.IsType<Decision<IIssuerEvent>.AlreadyDone>(issuer.Decide(end with { CredentialId = "e" }, Meta with { At = Listed(issuer).First().ExpiresAt }));
    }

    [Fact]
    public void All_that_was_issued_about_something_ends_although_nothing_newer_says_it()
    {
        var issuer = After(Reserve("a", 1, "cow"), Reserve("b", 2, "goat"), Reserve("c", 3, "cow"), new IssuerCommands.EndFormer(Id, new CommandId("end"), new ActorId("admin"), null, "cow"));
        Assert.Equal([CredentialState.Superseded, CredentialState.Valid, CredentialState.Superseded], Listed(issuer).Select(one => one.State));
    }

    [Fact]
    public void What_a_credential_is_about_stays_when_it_is_issued_for_another_key_with_less_shown()
    {
        var issuer = After(Reserve("a", 5, "cow"), Reserve("b", 6) with { InPlaceOf = 5 }, Reserve("c", 7, "cow"), new IssuerCommands.EndFormer(Id, new CommandId("end"), new ActorId("admin"), "c", "cow"));
        Assert.Equal([CredentialState.Superseded, CredentialState.Superseded, CredentialState.Valid], Listed(issuer).Select(one => one.State));
    }

    [Fact]
    public void Who_asks_for_a_credential_waits_once_until_answered()
    {
        var (ask, borrower) = (new IssuerCommands.AskForCredential(Id, new CommandId("ask"), new ActorId("borrower"), "w", "kyc"), new ActorId("borrower"));
        var issuer = After(ask);
        Assert.Equal([new CredentialWish("w", borrower, "kyc", Meta.At)], Waiting(issuer));
        Assert.IsType<Decision<IIssuerEvent>.AlreadyDone>(issuer.Decide(ask with { WishId = "again" }, Meta));
        Assert.Equal(Codes.Validation, RefusalOf(issuer.Decide(ask with { Category = "shoes" }, Meta)).Code);
        var answer = new IssuerCommands.AnswerWish(Id, new CommandId("answer"), new ActorId("admin"), borrower, "kyc");
        Assert.Empty(Waiting(After(ask, answer)));
        Assert.IsType<Decision<IIssuerEvent>.AlreadyDone>(After().Decide(answer, Meta));

        static ImmutableArray<CredentialWish> Waiting(Issuer issuer) => Assert.IsType<CredentialWishes>(issuer.Answer(new IssuerQueries.GetWishes(Id))).Waiting;
    }

    private static Issuer After(params IIssuerCommand[] commands) => commands.Aggregate(Issuer.Empty(Id), (issuer, command) =>
        Assert.IsType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(command, Meta)).Events.Aggregate(issuer, (state, @event) => state.Apply(@event)));

    private static IEnumerable<IssuedCredential> Listed(Issuer issuer) => Assert.IsType<IssuedPage>(issuer.Answer(new IssuerQueries.ListIssued(Id, null, 100))).Items;

    private static IssuerCommands.ReserveCredential Reserve(string id, int from = 0, string? subject = null) =>
        new(Id, new CommandId(id), new ActorId("admin"), id, "kyc", "thumbprint", "tag", from, 24) { SubjectTag = subject };

    private static IssuerCommands.SetCredentialState Set(string id, CredentialState state) =>
        new(Id, new CommandId($"{id}-{state}"), new ActorId("admin"), id, state, StatusReason.UnderReview);
}
