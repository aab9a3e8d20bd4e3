using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class SpareMemoryJobTests
{
    [Theory]
    [InlineData(new[] { 1_000, 600, 50, 0, 0 }, 1)]
    [InlineData(new[] { 1_000, 0, 1_000, 0 }, 2)]
    [InlineData(new[] { 1_000, 300, 1_000, 300 }, 0)]
    [InlineData(new[] { 100, 0 }, 0)]
    public async Task Memory_is_given_back_once_after_most_of_many_entities_have_left(int[] counts, int expected)
    {
        var awake = new Queue<int>(counts);
        var given = 0;
        var job = new SpareMemoryJob(awake.Dequeue, () => given++);

        while (awake.Count > 0)
            await job.RunAsync(new WholeNode(), TestContext.Current.CancellationToken);

        Assert.Equal(expected, given);
    }
}
