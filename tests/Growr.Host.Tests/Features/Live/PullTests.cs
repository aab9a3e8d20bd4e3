using System.Runtime.CompilerServices;
using Growr.Features.Live;

namespace Growr.Host.Tests.Features.Live;

public sealed class PullTests
{
    private readonly TaskCompletionSource _told = new(), _ends = new();
    private bool _isOver;

    [Fact]
    public async Task Who_leaves_while_a_value_is_made_waits_until_its_source_has_ended()
    {
        var pull = new Pull<int>(Values, TestContext.Current.CancellationToken);
        Assert.True(await pull.NextAsync());
        Assert.Equal(1, pull.Current);
        _ = pull.NextAsync();
        var left = pull.DisposeAsync().AsTask();
        await _told.Task;
        Assert.False(left.IsCompleted);
        _ends.SetResult();
        await left;
        Assert.True(_isOver);
    }

    /// <summary>One, and then one that takes its time, also to stop.</summary>
    private async IAsyncEnumerable<int> Values([EnumeratorCancellation] CancellationToken stop)
    {
        try
        {
            yield return 1;
            await using var _ = stop.Register(_told.SetResult);
            await _ends.Task;
            stop.ThrowIfCancellationRequested();
            yield return 2;
        }
        finally { _isOver = true; }
    }
}
