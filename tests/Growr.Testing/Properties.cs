using CsCheck;

namespace Growr.Testing;

/// <summary>
/// Property tests whose inputs the run's seed decides. CsCheck seeds only the first input of a sample, so the inputs
/// are drawn here, and CsCheck only looks for a smaller one after a failure.
/// </summary>
public static class Properties
{
    private const int Usual = 100;
    private const int TimesWhenDeep = 20;
    private const int ShrinksMax = 300;

    /// <param name="inputs">What to draw from.</param>
    /// <param name="check">Throws when the property does not hold.</param>
    /// <param name="count">How many inputs; a deep run draws twenty times as many.</param>
    /// <param name="first">CsCheck's seed of an input that once failed. It is tried in every run.</param>
    public static void ForAll<T>(this Gen<T> inputs, Action<T> check, int count = Usual, string? first = null)
    {
        foreach (var (input, seed) in Draw(inputs, count, first))
            if (Record.Exception(() => check(input)) is { } failure)
                throw Failed(failure, Record.Exception(() =>
                    inputs.Sample(check, seed: seed, iter: Math.Min(count, ShrinksMax), threads: 1)));
    }

    public static async Task ForAllAsync<T>(this Gen<T> inputs, Func<T, Task> check, int count = Usual)
    {
        foreach (var (input, seed) in Draw(inputs, count, first: null))
            if (await Record.ExceptionAsync(() => check(input)) is { } failure)
                throw Failed(failure, await Record.ExceptionAsync(() =>
                    inputs.SampleAsync(check, seed: seed, iter: Math.Min(count, ShrinksMax), threads: 1)));
    }

    // Each arity has the form with bool, too: without it, a call that returns false would be taken as an action.
    public static void ForAll<T>(this Gen<T> inputs, Func<T, bool> holds, int count = Usual) =>
        inputs.ForAll(input => Assert.True(holds(input), "The property does not hold."), count);

    public static void ForAll<A, B>(this Gen<(A, B)> inputs, Action<A, B> check, int count = Usual) =>
        inputs.ForAll(one => check(one.Item1, one.Item2), count);

    public static void ForAll<A, B>(this Gen<(A, B)> inputs, Func<A, B, bool> holds, int count = Usual) =>
        inputs.ForAll(one => holds(one.Item1, one.Item2), count);

    public static void ForAll<A, B, C>(this Gen<(A, B, C)> inputs, Action<A, B, C> check, int count = Usual) =>
        inputs.ForAll(one => check(one.Item1, one.Item2, one.Item3), count);

    public static void ForAll<A, B, C>(this Gen<(A, B, C)> inputs, Func<A, B, C, bool> holds, int count = Usual) =>
        inputs.ForAll(one => holds(one.Item1, one.Item2, one.Item3), count);

    public static void ForAll<A, B, C, D>(this Gen<(A, B, C, D)> inputs, Action<A, B, C, D> check, int count = Usual) =>
        inputs.ForAll(one => check(one.Item1, one.Item2, one.Item3, one.Item4), count);

    public static void ForAll<A, B, C, D>(
        this Gen<(A, B, C, D)> inputs, Func<A, B, C, D, bool> holds, int count = Usual) =>
        inputs.ForAll(one => holds(one.Item1, one.Item2, one.Item3, one.Item4), count);

    public static void ForAll<A, B, C, D, E>(
        this Gen<(A, B, C, D, E)> inputs, Action<A, B, C, D, E> check, int count = Usual) =>
        inputs.ForAll(one => check(one.Item1, one.Item2, one.Item3, one.Item4, one.Item5), count);

    public static void ForAll<A, B, C, D, E>(
        this Gen<(A, B, C, D, E)> inputs, Func<A, B, C, D, E, bool> holds, int count = Usual) =>
        inputs.ForAll(one => holds(one.Item1, one.Item2, one.Item3, one.Item4, one.Item5), count);

    public static void ForAll<A, B, C, D, E, F>(
        this Gen<(A, B, C, D, E, F)> inputs, Action<A, B, C, D, E, F> check, int count = Usual) =>
        inputs.ForAll(one => check(one.Item1, one.Item2, one.Item3, one.Item4, one.Item5, one.Item6), count);

    public static void ForAll<A, B, C, D, E, F>(
        this Gen<(A, B, C, D, E, F)> inputs, Func<A, B, C, D, E, F, bool> holds, int count = Usual) =>
        inputs.ForAll(one => holds(one.Item1, one.Item2, one.Item3, one.Item4, one.Item5, one.Item6), count);

    private static IEnumerable<(T Input, string Seed)> Draw<T>(Gen<T> inputs, int count, string? first)
    {
        if (first is not null)
            yield return (inputs.Generate(PCG.Parse(first), null, out _), first);
        var random = new PCG(1, Depth.SeedOfThisTest);
        for (var left = count * Depth.Pick(1, 1, TimesWhenDeep); left > 0; left--)
        {
            var seed = random.ToString();
            yield return (inputs.Generate(random, null, out _), seed);
        }
    }

    /// <param name="failure">Of the input that was drawn.</param>
    /// <param name="shrunk">Of the smallest input that fails; null if the same input passed the second time.</param>
    private static InvalidOperationException Failed(Exception failure, Exception? shrunk) =>
        new(Depth.Again(Depth.Seed), shrunk ?? failure);
}
