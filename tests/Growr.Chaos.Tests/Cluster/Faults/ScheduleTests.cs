namespace Growr.Chaos.Tests.Cluster;

public sealed class ScheduleTests
{
    [Fact]
    public void The_line_of_a_failed_run_repeats_its_faults()
    {
        var failed = Read("GROWR_SEED=7 GROWR_CHAOS_MINUTES=120 GROWR_CHAOS_KINDS=all");
        Assert.Equal(failed.Faults().Take(50), Read(failed.Again(50)).Faults());
        Assert.NotEqual(failed.Faults().Take(50), (failed with { Seed = 8 }).Faults().Take(50));
    }

    [Fact]
    public void A_kind_that_is_named_twice_comes_twice_as_often()
    {
        var faults = Read("GROWR_CHAOS_KINDS=kill,cut,kill GROWR_CHAOS_FAULTS=30").Faults();
        Assert.Equal(20, faults.Count(fault => fault.Kind == FaultKind.Kill));
    }

    [Fact]
    public void A_list_can_have_all_kinds_and_some_more_often()
    {
        var faults = Read("GROWR_CHAOS_KINDS=all,SilentPrimary:9").Faults().ToList();
        Assert.Equal(Enum.GetValues<FaultKind>(), faults.Select(fault => fault.Kind).Distinct().Order());
        Assert.Equal(10, faults.Count(fault => fault.Kind == FaultKind.SilentPrimary));
    }

    [Fact]
    public void Every_turn_has_a_silent_and_a_returning_primary_and_four_turns_have_all_faults_of_the_pair()
    {
        var turns = Enumerable.Range(7, 4).Select(turn => Schedule.OfTurn(turn).ToHashSet()).ToList();
        Assert.All(turns, kinds => Assert.Superset(
            new HashSet<FaultKind> { FaultKind.SilentPrimary, FaultKind.ReturningPrimary }, kinds));
        Assert.Superset(
            Enum.GetValues<FaultKind>().Where(kind => kind >= FaultKind.Switchover).ToHashSet(),
            turns.SelectMany(kinds => kinds).ToHashSet());
    }

    [Theory]
    [InlineData("GROWR_CHAOS_KINDS=kill:0", "as in Kill:3")]
    [InlineData("GROWR_CHAOS_MEMBERS=2", "from 3 to 5")]
    [InlineData("GROWR_CHAOS_FAULTS=many", "Write a number")]
    [InlineData("GROWR_CHAOS_KINDS=flood", "Kill,")]
    public void A_wrong_variable_is_refused_with_what_to_write(string line, string advice) =>
        Assert.Contains(advice, Assert.Throws<FormatException>(() => Read(line)).Message, StringComparison.Ordinal);

    private static Schedule Read(string line) =>
        Schedule.Read(name => line.Split(' ').Select(pair => pair.Split('=')).FirstOrDefault(p => p[0] == name)?[1]);
}
