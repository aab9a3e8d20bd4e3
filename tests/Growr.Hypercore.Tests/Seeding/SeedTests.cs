using CsCheck;

namespace Growr.Hypercore.Tests.Seeding;

/// <summary>What all test programs rely on in Growr.Testing.</summary>
public sealed class SeedTests
{
    [Fact]
    public void A_property_gets_the_same_inputs_in_every_run()
    {
        var (once, again) = (new List<long>(), new List<long>());
        Gen.Long.ForAll(once.Add);
        Gen.Long.ForAll(again.Add);
        Assert.Equal(once, again);
        Assert.Equal(Depth.Pick(100, 100, 2000), once.Count);
        Assert.InRange(once.Distinct().Count(), 50, once.Count);
    }

    [Fact]
    public void The_seed_of_a_test_is_the_same_in_every_process_and_follows_the_run_and_the_name()
    {
        Assert.Equal(1139162083223574749UL, Depth.SeedOf(1, "one"));
        Assert.Distinct([Depth.SeedOf(1, "one"), Depth.SeedOf(2, "one"), Depth.SeedOf(1, "other")]);
    }

    [Fact]
    public void A_property_that_throws_or_is_false_fails_and_says_how_to_run_it_again()
    {
        var pairs = Gen.Select(Gen.Int[0, 9], Gen.Int[0, 9]);
        Action[] wrong =
        [
            () => Gen.Int[0, 9].ForAll(one => Assert.NotEqual(5, one), count: 1000),
            () => Gen.Int[0, 9].ForAll(one => int.IsEvenInteger(one)),
            () => pairs.ForAll((one, other) => one.Equals(other)),
        ];
        Assert.All(wrong, run =>
            Assert.Equal(Depth.Again(Depth.Seed), Assert.Throws<InvalidOperationException>(run).Message));
    }

    [Fact]
    public void A_failure_that_does_not_come_again_still_fails()
    {
        var tries = 0;
        Assert.Throws<InvalidOperationException>(() => Gen.Int.ForAll(_ => tries++ > 0));
    }

    [Fact]
    public void A_world_that_fails_is_the_first_of_the_run_that_is_named()
    {
        var failed = Assert.Throws<InvalidOperationException>(() =>
            Worlds.Play(5, seed => Assert.NotEqual(Depth.Seed + 3, seed)));
        Assert.Contains($"GROWR_SEED={Depth.Seed + 3} ", failed.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, 3)]
    [InlineData(7, 7)]
    [InlineData(30, 30)]
    public void Further_worlds_are_played_until_enough_has_happened(int needed, int expected)
    {
        var seeds = new List<int>();
        Worlds.Play(3, seeds.Add, until: played => played >= needed, summary: () => "enough");
        Assert.Equal(Enumerable.Range(Depth.Seed, expected), seeds);
    }

    [Fact]
    public void A_simulation_fails_if_ten_times_its_worlds_are_too_few()
    {
        var failed = Assert.ThrowsAny<Exception>(() =>
            Worlds.Play(3, _ => { }, until: played => played > 30, summary: () => "no refund"));
        Assert.Contains("Too little happened: no refund.", failed.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_mistyped_depth_or_seed_is_refused()
    {
        Assert.Throws<FormatException>(() => Depth.ReadName("ful"));
        Assert.All(["x", "-1", "2147483647"], seed => Assert.Throws<FormatException>(() => Depth.ReadSeed(seed)));
    }

    [Fact]
    public void A_fixture_fails_a_test_that_does_not_name_its_need() => Assert.Contains(
        "[Requires(Need.Node)]", Assert.ThrowsAny<Exception>(() => RequiresAttribute.Check(Need.Node)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_wrong_code_is_none_of_the_right_ones() => Assert.Equal("222222", Guess.Wrong("000000", "111111"));
}
