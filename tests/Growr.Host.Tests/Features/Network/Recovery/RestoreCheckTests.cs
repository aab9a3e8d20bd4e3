using System.Diagnostics;
using Growr.Actors.Marketplace;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Recovery;

[Slow]
public sealed class RestoreCheckTests
{
    [Fact]
    public async Task Public_books_wait_for_all_witnesses_or_for_one_and_the_hour()
    {
        var (clock, hour) = (TimeProvider.System, TimeSpan.Zero);
        await using TestNode witness = new(clock), silent = new(clock);
        await using var restored = new TestNode(clock) { Changed = usual => usual with { PauseAfterRestore = hour } };
        var network = new NetworkSettings("test") { VisitEvery = TimeSpan.FromMilliseconds(100) };

        await RestoreAsync(witness, silent);
        await Wait.UntilAsync(() => $"{restored.Log}".Contains("No witness has answered", StringComparison.Ordinal));
        Assert.True(restored.Node.IsRestored);
        await witness.StartAsync(network with { IsMirror = true });
        await Wait.UntilAsync(() => !restored.Node.IsRestored);

        hour = TimeSpan.FromHours(1);
        await RestoreAsync(witness, silent);
        await Task.Delay(TimeSpan.FromSeconds(1));
        Assert.True(restored.Node.IsRestored);
        await silent.StartAsync(network with { IsMirror = true });
        await Wait.UntilAsync(() => !restored.Node.IsRestored);

        // Readers get their 13 rounds, although every witness answers at once.
        network = network with { VisitEvery = TimeSpan.FromMilliseconds(300) };
        var waited = Stopwatch.StartNew();
        await RestoreAsync(witness);
        await Wait.UntilAsync(() => !restored.Node.IsRestored);
        Assert.True(waited.Elapsed >= 13 * network.VisitEvery);

        async Task RestoreAsync(params TestNode[] witnesses)
        {
            await restored.StopAsync();
            Directory.CreateDirectory(restored.DataFolder);
            await File.WriteAllTextAsync(Path.Combine(restored.DataFolder, NodeFolder.RestoredName), "0");
            await restored.StartAsync(network with
            {
                Join = [.. witnesses.Select(one => one.Address)],
                Witnesses = [.. witnesses.Select(one => one.Did)],
            });
        }
    }
}
