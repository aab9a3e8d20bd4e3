using Growr.Actors.Marketplace.Hosts;
using Growr.Actors.Marketplace.Witnessing;
using static Growr.Actors.Tests.Marketplace.Hosts.SampleHosts;

namespace Growr.Actors.Tests.Marketplace.Hosts;

public sealed class HostClaimsTests
{
    private static readonly DateTimeOffset Now = Witnessing.SampleBooks.Now, Later = Now.AddDays(1);
    private static readonly LenderHosts First = LenderHosts.From(At(0), Now.AddYears(-1));

    [Fact]
    public void A_host_that_stops_listing_is_replaced_only_by_the_one_trusted_node_that_was_never_its_host()
    {
        HostClaim trusted = new(At(1), IsTrusted: true), introduced = new(At(2), IsTrusted: false);
        Assert.Equal(NodeOf(1), Gone(First, trusted, introduced).Present);
        Assert.Equal(NodeOf(0), Gone(First, introduced).Present);
        Assert.Equal(NodeOf(0), Gone(First, trusted, introduced with { IsTrusted = true }).Present);
        Assert.Equal(NodeOf(0), Gone(First, trusted with { SeemsFormer = true }).Present);
        Assert.Equal(NodeOf(1), Gone(Gone(First, trusted), new HostClaim(At(0), IsTrusted: true)).Present);
        Assert.Equal(NodeOf(0), new HostClaims([trusted], [], Now).Review(First).Present);
        Assert.Equal(
            NodeOf(0), new HostClaims([trusted], [Names(W, 2, Now)], Now) { IsListed = false }.Review(First).Present);

        static LenderHosts Gone(LenderHosts hosts, params HostClaim[] others) =>
            new HostClaims(others, [], Now) { IsListed = false }.Review(hosts);
    }

    [Theory]
    [InlineData(1, 0, 1), InlineData(0, 0, 0), InlineData(2, 0, 0), InlineData(null, 0, 0), InlineData(0, 31, 1)]
    public void A_reader_follows_witnesses_that_agree_within_30_days(int? second, int daysAgo, int followed)
    {
        var hosts = Claims(Names(W, 1, Now), Names(V, second, Now.AddDays(-daysAgo))).Review(First);

        Assert.Equal((NodeOf(followed), followed == 0), (hosts.Present, hosts.IsDisputed));
    }

    [Theory, InlineData(0), InlineData(1)]
    public void An_investor_waits_for_its_operator_whose_choice_ends_the_dispute_for_good(int chosen)
    {
        var claims = Claims(Names(W, 1, Now), Names(V, 2, Now)) with { DealsWithLender = true };
        var waiting = claims.Review(First);
        Assert.Equal((NodeOf(0), true), (waiting.Present, waiting.IsDisputed));

        var decided = claims.Accept(waiting, NodeOf(chosen))!;

        var later = Claims(Names(W, 1 - chosen, Later)).Review(decided);
        Assert.Equal((NodeOf(chosen), false), (later.Present, later.IsDisputed));
        Assert.Null(claims.Accept(waiting, NodeOf(9)));
    }

    [Fact]
    public void Readers_come_back_with_their_witnesses_but_not_with_one_that_has_lagged()
    {
        var moved = Claims(Names(W, 1, Now.AddHours(-1))).Review(First);

        Assert.Equal(NodeOf(1), Claims(Names(W, 1, Now.AddHours(-1)), Names(V, 0, Later)).Review(moved).Present);
        Assert.Equal(NodeOf(0), Claims(Names(W, 0, Later)).Review(moved).Present);
    }

    [Fact]
    public void A_former_host_is_no_witness()
    {
        var moved = Claims().Accept(First, NodeOf(1))! with { Barred = [] };

        var hosts = Claims(Names(0, 2, Later)).Review(moved);

        Assert.Equal((NodeOf(1), false), (hosts.Present, hosts.IsDisputed));
        Assert.False(hosts.Counts(Book(0), new MirrorsWord(NodeOf(0), FoundAt: 1, NodeOf(1))));
    }

    [Fact]
    public void A_newcomer_at_a_former_host_believes_nothing_of_it_and_begins_again()
    {
        var (sight, claims) = (LenderHosts.AtFirstSight(At(0), Now), Claims(Names(W, 1, Now.AddDays(-1))));
        Assert.Equal(NodeOf(0), claims.Review(sight).Present);
        Assert.False((claims with { HasAsked = true, DealsWithLender = true }).Review(sight).Counts(Book(0), null));

        var found = (claims with { HasAsked = true }).Review(sight);

        Assert.Equal((NodeOf(1), null), (found.Present, found.ChangedAt));
        Assert.Equal([NodeOf(0)], found.Former);
        Assert.Equal((false, true), (found.Counts(Book(0), null), found.Counts(Book(1), null)));
        Assert.True((Claims() with { HasAsked = true }).Review(sight).Counts(Book(0), null));
    }

    private static HostClaims Claims(params Cosignature[] signed) =>
        new([.. Enumerable.Range(0, 3).Select(host => new HostClaim(At(host), IsTrusted: false))], signed, Now);
}
