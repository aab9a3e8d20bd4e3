using System.Reflection;
using AsyncKeyedLock;
using Growr.Features.Core;

namespace Growr.Host.Tests.Features.Core;

public sealed class KeyedLockTests
{
    private readonly KeyedLock _locks = new();

    [Fact]
    public async Task Different_keys_never_wait_for_each_other_and_are_forgotten_after_use()
    {
        var acquired = Enumerable.Range(0, 1_000).Select(number => _locks.AcquireAsync([$"{number}"])).ToList();
        Assert.DoesNotContain(acquired, acquiring => !acquiring.IsCompleted);
        Assert.Equal(1_000, KeysInUse());

        foreach (var held in await Task.WhenAll(acquired))
            held.Dispose();
        Assert.Equal(0, KeysInUse());
    }

    [Fact]
    public async Task Callers_with_the_same_keys_in_any_order_run_one_after_the_other()
    {
        var blocking = await _locks.AcquireAsync(["a", "b", "a"]);
        var first = _locks.AcquireAsync(["b", "a"]);
        var second = _locks.AcquireAsync(["a", "b"]);
        Assert.False(first.IsCompleted);

        blocking.Dispose();
        using (await first)
            Assert.False(second.IsCompleted);
        (await second).Dispose();
        Assert.Equal(0, KeysInUse());
    }

    [Fact]
    public async Task A_cancelled_caller_frees_the_keys_that_it_has_and_no_others()
    {
        using var stop = new CancellationTokenSource();
        using (await _locks.AcquireAsync(["b"]))
        {
            var waiting = _locks.AcquireAsync(["a", "b"], stop.Token);
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
            Assert.Equal(1, KeysInUse());
        }
        Assert.Equal(0, KeysInUse());
    }

    [Fact]
    public async Task Work_that_fails_frees_its_key()
    {
        await Assert.ThrowsAsync<IOException>(() => _locks.RunAsync<bool>(["a"], () => throw new IOException()));
        Assert.Equal(0, KeysInUse());
    }

    [Fact]
    public async Task A_key_that_comes_and_goes_under_load_never_has_two_holders()
    {
        var holders = new int[3];
        await Parallel.ForAsync(0, 100_000, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (round, stop) =>
        {
            var key = round % holders.Length;
            using var held = await _locks.AcquireAsync([$"{key}"], stop);
            Assert.Equal(1, Interlocked.Increment(ref holders[key]));
            await Task.Yield();
            Interlocked.Decrement(ref holders[key]);
        });
        Assert.Equal(0, KeysInUse());
    }

    [Fact]
    public async Task Disposing_twice_does_not_free_the_key_of_the_next_holder()
    {
        var first = await _locks.AcquireAsync(["a"]);
        var second = _locks.AcquireAsync(["a"]);
        first.Dispose();
        using var held = await second;
        first.Dispose();
        Assert.False(_locks.AcquireAsync(["a"]).IsCompleted);
    }

    private int KeysInUse() => ((AsyncKeyedLocker<string>)typeof(KeyedLock)
        .GetField("_locker", BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(_locks)!).Index.Count;
}
