using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class SpareMemoryJobTests
{
    /// <param name="megabytes">Allocated between two looks, which are 15 s apart.</param>
    /// <param name="expected">A t for each tidying, and G for giving back.</param>
    [Theory]
    [InlineData(new[] { 500, 4, 4, 4, 4, 4, 4 }, "tttGttt")]
    [InlineData(new[] { 500, 4, 4, 500, 4, 4, 4 }, "tttttG")]
    [InlineData(new[] { 4, 4, 4, 4, 4 }, "ttttt")]
    public async Task Memory_is_given_back_once_when_all_have_slept_after_a_busy_time(int[] megabytes, string expected)
    {
        var memory = new Memory();
        var job = new SpareMemoryJob(memory, untilAsleep: TimeSpan.FromSeconds(30));

        foreach (var more in megabytes)
        {
            memory.AllocatedBytes += more << 20;
            await job.RunAsync(new WholeNode(), TestContext.Current.CancellationToken);
        }

        Assert.Equal(expected, memory.Calls);
    }

    [Fact]
    public async Task Waking_the_job_does_not_bring_its_next_look_forward()
    {
        var job = new SpareMemoryJob(new Memory(), untilAsleep: TimeSpan.FromSeconds(30));

        var next = await job.RunAsync(new WholeNode(), TestContext.Current.CancellationToken);

        Assert.Equal(Next.Rest(TimeSpan.FromSeconds(15)), next);
    }

    private sealed class Memory : ISpareMemory
    {
        public string Calls { get; private set; } = "";

        public long AllocatedBytes { get; set; }

        public void Tidy() => Calls += "t";

        public void GiveBack() => Calls += "G";
    }
}
