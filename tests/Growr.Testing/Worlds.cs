namespace Growr.Testing;

/// <summary>Runs a simulation. A number decides all that happens in a world; the first is the run's seed.</summary>
public static class Worlds
{
    /// <summary>Plays one world after the other. A failure names the command that begins with the failed one.</summary>
    public static void Play(int count, Action<int> world)
    {
        foreach (var seed in Enumerable.Range(Depth.Seed, count))
            if (Record.Exception(() => world(seed)) is { } failure)
                throw new InvalidOperationException($"World {seed} failed. {Depth.Again(seed)}", failure);
    }
}
