using Akka.Actor;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class UntilAnsweredTests
{
    [Fact]
    public async Task What_was_not_answered_in_time_is_tried_until_it_is()
    {
        var (tries, done) = (0, new TaskCompletionSource());
        await Assert.ThrowsAsync<AskTimeoutException>(() => UntilAnswered.DoAsync(WorkAsync, TestContext.Current.CancellationToken));
        await done.Task.WaitAsync(Wait.Patience, TestContext.Current.CancellationToken);
        Assert.Equal(4, tries);

        async Task WorkAsync()
        {
            await Task.Yield();
            if (++tries < 4) throw new AskTimeoutException("late");
            done.SetResult();
        }
    }
}
