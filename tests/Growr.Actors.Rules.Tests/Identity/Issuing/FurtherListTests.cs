using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Tests.Identity.Issuing;

/// <summary>An issuer outlives its first status list and its first hundred keys.</summary>
public sealed class FurtherListTests
{
    private const int Entries = IdentityLimits.StatusEntries;

    private static readonly EntityId Id = EntityId.Of(new TenantId("coop"), EntityKinds.Issuers, "main");
    private static readonly EventMeta Meta = Support.Samples.Meta("coop");

    [Fact]
    public void A_full_list_is_followed_by_the_next_and_a_revocation_reaches_the_copies_in_both()
    {
        var issuer = Issuer.Empty(Id);
        for (var place = 1; place < IdentityLimits.StatusEntriesUsedMax; place++)
            issuer = issuer.Apply(
                new IssuerEvents.CredentialIssued(Meta, $"c{place}", "kyc", "key", "tag", place, Meta.At.AddYears(2)));
        issuer = After(issuer, Reserve("last", 0));
        Assert.Null(EntriesOf(issuer, 0).FurtherChanges);

        issuer = After(issuer, Reserve("copy", Entries - 1) with { InPlaceOf = 7 });
        issuer = After(issuer, Reserve("next", Entries - 1));
        Assert.Equal(["last", "copy", "next"], new[] { 0, 2 * Entries - 1, Entries }.Select(place =>
            Assert.IsType<IssuedPage>(issuer.Answer(new IssuerQueries.GetIssuedAt(Id, place))).Items.Single().Id));
        issuer = After(issuer, new IssuerCommands.SetCredentialState(
            Id, new("revoke"), ActorId.System, "copy", CredentialState.Revoked, StatusReason.Misuse));
        Assert.Equal([new StatusEntry(7, CredentialStatus.Revoked)], EntriesOf(issuer, 0).Entries);
        Assert.Equal([new StatusEntry(Entries - 1, CredentialStatus.Revoked)], EntriesOf(issuer, 1).Entries);
        Assert.Equal([1], EntriesOf(issuer, 0).FurtherChanges!.Value);
    }

    [Theory]
    [InlineData(5, "https://a-b.example/status-lists/co-op/2", 5)]
    [InlineData(Entries + 5, "https://a-b.example/status-lists/co-op/2-2", 5)]
    [InlineData(12 * Entries - 1, "https://a-b.example/status-lists/co-op/2-12", Entries - 1)]
    public void A_credential_names_its_own_list_and_leads_back_to_its_place(int place, string uri, int index)
    {
        var named = StatusAddress.ReferenceTo("https://a-b.example/status-lists/co-op/2", place);
        Assert.Equal((new StatusReference(uri, index), place), (named, StatusAddress.PlaceOf(named)));
    }

    [Theory]
    [InlineData("x/2-1")]
    [InlineData("x/2-02")]
    [InlineData("x/2-")]
    [InlineData("x/3-2")]
    [InlineData("x/2-99999999999")]
    public void Another_spelling_is_not_a_further_list(string uri) => Assert.Equal((uri, 0), StatusAddress.Split(uri));

    [Fact]
    public void A_key_counts_only_while_a_credential_of_it_can_be_valid()
    {
        var rotate = new IssuerCommands.RotateKey(Id, new("rotate"), ActorId.System);
        var issuer = Enumerable.Repeat(rotate, IdentityLimits.IssuerKeysMax - 1).Aggregate(Issuer.Empty(Id), After);
        var end = Meta.At.AddMonths(IdentityLimits.ValidityMonthsMax);
        Assert.IsNotType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(rotate, Meta with { At = end }));
        Assert.IsType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(rotate, Meta with { At = end.AddDays(1) }));
    }

    private static StatusEntries EntriesOf(Issuer issuer, int list) =>
        Assert.IsType<StatusEntries>(issuer.Answer(new IssuerQueries.GetStatusEntries(Id) { List = list }));

    private static IssuerCommands.ReserveCredential Reserve(string id, int from) =>
        new(Id, new(id), ActorId.System, id, "kyc", "key", "tag", from, 24);

    private static Issuer After(Issuer issuer, IIssuerCommand command) =>
        Assert.IsType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(command, Meta)).Events
            .Aggregate(issuer, (state, happened) => state.Apply(happened));
}
