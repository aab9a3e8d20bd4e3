using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Tenancy;

public sealed class CreditCommitteeTests
{
    private static readonly ActorId A = new("a"), B = new("b"), C = new("c");

    private static readonly CreditCommittee Usual = new([Tier(50_000, 2), Tier(200_000, 3)], [new(A), new(B), new(C)]);

    [Theory]
    [InlineData(0, 49_999, 49_999, 0)]
    [InlineData(0, 50_000, 50_000, 2)]
    [InlineData(30_000, 20_000, 20_000, 2)]
    [InlineData(150_000, 50_000, 50_000, 3)]
    [InlineData(0, 250_000, 60_000, 2)]
    [InlineData(0, 80_000, 40_000, 2)]
    public void Votes_follow_the_whole_debt_and_an_offer_stays_with_the_committee(
        int owed, int asked, int offered, int votes) =>
        Assert.Equal(votes, Usual.VotesFor([Kesh($"{owed}")], Kesh($"{asked}"), Kesh($"{offered}")));

    [Fact]
    public void A_debt_in_another_currency_takes_the_highest_tier() =>
        Assert.Equal(3, Usual.VotesFor([Money.Parse("1", Currency.Parse("USD"))], Kesh("10"), Kesh("10")));

    [Fact]
    public void Fewer_votes_for_any_loan_or_another_voter_loosen_it()
    {
        Assert.False((Usual with { Voters = [new(A, IsNoBorrower: true), new(B), new(C)] }).Loosens(Usual));
        CreditCommittee[] looser =
        [
            new([], []), Usual with { Tiers = [Tier(50_001, 2), Tier(200_000, 3)] },
            Usual with { Tiers = [Tier(10, 2)] }, Usual with { Voters = [new(A), new(B), new(new("d"))] },
            Usual with { Voters = [new(A, BorrowerId: new("somebody")), new(B), new(C)] },
        ];
        Assert.All(looser, one => Assert.True(one.Loosens(Usual)));
        Assert.False((Usual with { Tiers = [Tier(40_000, 3)] }).Loosens(Usual));
        Assert.False(Usual.Loosens(null));
    }

    [Fact]
    public void Tiers_must_rise_and_have_enough_voters()
    {
        CreditCommittee[] wrong =
        [
            Usual with { Tiers = [Tier(5, 2), Tier(5, 3)] }, Usual with { Tiers = [Tier(5, 2), Tier(6, 2)] },
            Usual with { Tiers = [Tier(5, 0)] }, Usual with { Tiers = [Tier(-5, 1)] },
            Usual with { Tiers = [Tier(5, 4)] }, Usual with { Voters = [new(A), new(A), new(B)] },
            new([Tier(1, 1), Tier(2, 2), Tier(3, 3), Tier(4, 4)], Usual.Voters.Add(new(new("d")))),
        ];
        Assert.All(wrong, one => Assert.Equal(Codes.Validation, one.FaultIn(Kes)?.Code));
        Assert.NotNull(Usual.FaultIn(Currency.Parse("USD")));
        Assert.Null(Usual.FaultIn(Kes));
    }

    [Fact]
    public void Accounts_that_one_person_has_set_up_have_one_vote()
    {
        Assert.Equal<ActorId>([B], CreditCommittee.Separate([new(B, [A]), new(C, [A])]));
        Assert.Equal<ActorId>([A, B], CreditCommittee.Separate([new(C, [A, B]), new(A, []), new(B, [])]));
    }

    private static VoteTier Tier(int from, int votes) => new(Kesh($"{from}"), votes);
}
