using Growr.Actors.Common.Checkpoints;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Actors.Tests.Common.Checkpoints;

public sealed class CheckpointPaceTests
{
    [Theory]
    [InlineData(null, 50)]
    [InlineData(0, 5_000)]
    [InlineData(59, 5_000)]
    [InlineData(60, 500)]
    public void The_first_checkpoint_comes_early_and_that_of_a_busy_owner_late(int? secondsSinceLast, int events)
    {
        var clock = new FakeTimeProvider();
        var pace = new CheckpointPace(500, clock);
        if (secondsSinceLast is { } seconds)
        {
            pace.NoteSaved();
            clock.Advance(TimeSpan.FromSeconds(seconds));
        }

        Assert.False(pace.IsDue(events - 1));
        Assert.True(pace.IsDue(events));
    }
}
