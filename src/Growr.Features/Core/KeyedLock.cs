namespace Growr.Features.Core;

/// <summary>
/// Lets work under the same name go one after the other. Names share places, so that their number takes no memory; who
/// shares one waits needlessly.
/// </summary>
internal class KeyedLock
{
    private readonly SemaphoreSlim[] _places = [.. Enumerable.Range(0, Places).Select(_ => new SemaphoreSlim(1))];

    public async Task<T> RunAsync<T>(IEnumerable<string> names, Func<Task<T>> work)
    {
        // In one order for all, so that nobody waits for who waits for him.
        var places = names.Select(name => (int)((uint)name.GetHashCode(StringComparison.Ordinal) % Places)).Distinct()
            .Order().Select(place => _places[place]).ToList();
        foreach (var place in places) await place.WaitAsync();
        try { return await work(); }
        finally { foreach (var place in places) place.Release(); }
    }

    private const int Places = 256;
}
