namespace Growr.Testing;

/// <summary>Runs a simulation. A number decides all that happens in a world; the first is the run's seed.</summary>
public static class Worlds
{
    private const int TimesMax = 10;

    /// <summary>Plays one world after the other. A failure names the command that begins with the failed one.</summary>
    public static void Play(int count, Action<int> world)
    {
        foreach (var seed in Enumerable.Range(Depth.Seed, count))
            PlayOne(seed, world);
    }

    /// <summary>Plays further worlds until enough has happened, and fails if ten times as many are too few.</summary>
    /// <param name="count">How many worlds are played at least.</param>
    /// <param name="world">Plays one.</param>
    /// <param name="until">Whether enough has happened, given the number of worlds so far.</param>
    /// <param name="summary">What has happened, for the test's output.</param>
    public static void Play(int count, Action<int> world, Func<int, bool> until, Func<string> summary)
    {
        Play(count, world);
        var played = count;
        for (; !until(played); played++)
        {
            Assert.True(played < TimesMax * count, $"Too little happened: {summary()}. {Depth.Again(Depth.Seed)}");
            PlayOne(Depth.Seed + played, world);
        }
        TestContext.Current.TestOutputHelper!.WriteLine($"{played} worlds: {summary()}");
    }

    private static void PlayOne(int seed, Action<int> world)
    {
        if (Record.Exception(() => world(seed)) is { } failure)
            throw new InvalidOperationException($"World {seed} failed. {Depth.Again(seed)}", failure);
    }
}
