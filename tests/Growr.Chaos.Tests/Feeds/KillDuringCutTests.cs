using System.Globalization;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Chaos.Tests.Feeds;

/// <summary>Processes killed with SIGKILL while they append, cut the log back to a new fork and clear blocks.</summary>
public sealed class KillDuringCutTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("growr-chaos-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_kill_while_a_log_is_cut_or_cleared_leaves_the_log_before_or_the_one_after_and_nothing_between()
    {
        var (rounds, seed) = (Depth.Pick(2, 5, 20), Depth.Seed);
        Console.WriteLine($"kill -9 during cuts and clears: {rounds} rounds, seed {seed}");
        var random = new Random(seed);
        var (lost, forks, failedReopens, cuts) = (0UL, 0, 0, 0);
        var chaos = new ChaosCore(0);
        for (var round = 1; round <= rounds; round++)
        {
            var folder = Path.Combine(_folder, ((round - 1) / 10).ToString(CultureInfo.InvariantCulture));
            var (commits, delay) = (random.Next(1, 60), TimeSpan.FromMicroseconds(random.Next(3000)));
            var said = AppenderProcess.RunAndKill(folder, cores: 1, "done", commits, delay, random.Next(1 << 20), isCutting: true);
            try
            {
                using var storage = RocksCoreStorage.Open(folder);
                var core = storage.Open(chaos.Key);
                cuts = (int)core.Head.Fork;
                if (said.Count > 0) forks += IsBeforeOrAfter(core, said[^1]) ? 0 : 1;
                lost += Lost(core, chaos);
            }
            catch (Exception cause) when (cause is IOException or CoreDamagedException)
            {
                failedReopens++;
                Console.WriteLine($"  reopening failed: {cause.Message}");
            }
            Console.WriteLine($"  round {round}: killed {delay.TotalMilliseconds:F1} ms after commit {commits}; {cuts} cuts so far in this folder; "
                + $"lost {lost}, forks {forks}, failed reopens {failedReopens}");
        }
        Console.WriteLine($"  total of {rounds} rounds: acknowledged blocks lost {lost}, forks {forks}, failed reopens {failedReopens}");
        Assert.Equal((0UL, 0, 0), (lost, forks, failedReopens));
    }

    /// <summary>The log as it was acknowledged last, or one commit further: longer on the same fork, or cut to the next one.</summary>
    private static bool IsBeforeOrAfter(ICoreStore core, Acknowledged last)
    {
        var head = core.Head;
        if (head.Fork == last.Fork) return head.LengthBlocks >= last.LengthBlocks && TreeHash(core, last.LengthBlocks) == last.TreeHash;
        return head.Fork == last.Fork + 1 && head.LengthBlocks <= last.LengthBlocks;
    }

    /// <summary>Blocks that are neither whole nor cleared, and everything else an inspection finds.</summary>
    private static ulong Lost(ICoreStore core, ChaosCore chaos)
    {
        var lost = CoreInspection.Run(core).FindingsTotal;
        for (var i = 0UL; i < core.Head.LengthBlocks; i++)
        {
            var isHeld = core.TryGetBlock(i, out var block);
            if (isHeld && !block.Span.SequenceEqual(chaos.Block(i).Span)) lost++;
            if (!isHeld && !Appender.MayBeCleared(i)) lost++;
        }
        return lost;
    }

    private static Hash TreeHash(ICoreStore core, ulong lengthBlocks) =>
        MerkleTree.TryReadRoots(core, lengthBlocks, out var roots) ? MerkleTree.TreeHash(roots) : default;
}
