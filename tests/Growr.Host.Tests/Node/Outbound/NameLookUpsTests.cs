using System.Net;
using Growr.Node.Outbound;

namespace Growr.Host.Tests.Node.Outbound;

public sealed class NameLookUpsTests
{
    [Fact]
    public async Task Names_whose_servers_are_silent_take_few_threads_and_none_that_serves_requests()
    {
        using var answered = new ManualResetEventSlim();
        using var full = new CountdownEvent(NameLookUps.AtOnceMax);
        var (here, pooled) = (0, 0);
        var names = new NameLookUps(_ =>
        {
            Interlocked.Increment(ref here);
            if (Thread.CurrentThread.IsThreadPoolThread) Interlocked.Increment(ref pooled);
            if (!full.IsSet) full.Signal();
            answered.Wait();
            Interlocked.Decrement(ref here);
            return [IPAddress.Loopback];
        });
        var found = Enumerable.Range(0, 2 * NameLookUps.AtOnceMax).Select(i => names.FindAsync($"{i}.example", TestContext.Current.CancellationToken)).ToList();
        full.Wait(TestContext.Current.CancellationToken);
        using var late = new CancellationTokenSource();
        var impatient = names.FindAsync("late.example", late.Token);
        await late.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => impatient);
        Assert.Equal(NameLookUps.AtOnceMax, here);
        answered.Set();
        Assert.All(await Task.WhenAll(found), addresses => Assert.Equal([IPAddress.Loopback], addresses));
        Assert.Equal(0, pooled);
    }

    [Fact]
    public async Task A_flood_for_one_silent_name_holds_up_no_other_name()
    {
        var stop = TestContext.Current.CancellationToken;
        using var answered = new ManualResetEventSlim();
        var names = new NameLookUps(host =>
        {
            if (host == "silent.example") answered.Wait(stop);
            return [IPAddress.Loopback];
        });
        var flood = Enumerable.Range(0, 2 * NameLookUps.AtOnceMax)
            .Select(_ => names.FindAsync("silent.example", stop)).ToList();
        Assert.Single(await names.FindAsync("quiet.example", stop).WaitAsync(TimeSpan.FromMinutes(1), stop));
        answered.Set();
        Assert.All(await Task.WhenAll(flood), addresses => Assert.Equal([IPAddress.Loopback], addresses));
    }
}
