namespace Growr.Testing;

/// <summary>Runs a simulation. A number decides all that happens in a world; the first is the run's seed.</summary>
public static class Worlds
{
    /// <summary>Plays one world after the other. A failure names the command that begins with the failed one.</summary>
    /// <param name="count">How many worlds are played at least.</param>
    /// <param name="world">Plays one.</param>
    /// <param name="lacksCases">While it is true, up to ten times as many are played, to reach rare cases.</param>
    public static void Play(int count, Action<int> world, Func<bool>? lacksCases = null)
    {
        var seeds = Enumerable.Range(Depth.Seed, 10 * count);
        foreach (var seed in seeds.TakeWhile((_, played) => played < count || lacksCases?.Invoke() == true))
            if (Record.Exception(() => world(seed)) is { } failure)
                throw new InvalidOperationException($"World {seed} failed. {Depth.Again(seed)}", failure);
    }
}
