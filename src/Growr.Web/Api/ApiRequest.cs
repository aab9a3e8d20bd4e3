using System.Collections.Concurrent;
using GraphQL.DataLoader;

namespace Growr.Web.Api;

/// <summary>One request, as fields see it.</summary>
internal sealed class ApiRequest(Caller caller) : Dictionary<string, object?>
{
    private readonly ConcurrentDictionary<string, object> _batches = [];
    private readonly CancellationTokenSource _tooLong = new();
    private int _characters;

    public Caller Caller => caller;

    /// <summary>Taken for each value of a subscription, and given back when its result was written.</summary>
    public SemaphoreSlim Turn { get; } = new(1);

    /// <summary>Ends what is under way when the answer says more than it may.</summary>
    public CancellationToken TooLong => _tooLong.Token;

    /// <summary>Counts what a field says.</summary>
    /// <exception cref="RefusedError">The answer is too long with it.</exception>
    public void Say(int characters)
    {
        if (Interlocked.Add(ref _characters, characters) <= AnswerLength.CharactersMax) return;
        _tooLong.Cancel();
        throw new RefusedError(ApiError.TooLong);
    }

    /// <summary>The result of one value of a subscription was written: the next one is an answer of its own.</summary>
    public void GoOn()
    {
        _characters = 0;
        Turn.Release();
    }

    /// <summary>
    /// One of a kind of things, asked for with the others of its kind that the same level of the answer leads to.
    /// </summary>
    /// <param name="kind">The kind, and as whom it is seen.</param>
    /// <param name="key">Which one.</param>
    /// <param name="find">Asks for all of them, and leaves out those that the caller may not see.</param>
    public IDataLoaderResult<T?> Load<T>(
        string kind, string key, Func<IReadOnlyCollection<string>, Task<IReadOnlyDictionary<string, T>>> find)
        where T : class => ((Batch<string, T>)_batches.GetOrAdd(kind, _ => new Batch<string, T>(find))).Load(key);

    /// <summary>For things that are found one by one.</summary>
    public static async Task<IReadOnlyDictionary<string, T>> EachAsync<T>(
        IEnumerable<string> keys, Func<string, Task<T?>> find) where T : class
    {
        var found = await Task.WhenAll(keys.Select(async key => (Key: key, Value: await find(key))));
        return found.Where(one => one.Value is not null).ToDictionary(one => one.Key, one => one.Value!);
    }
}
