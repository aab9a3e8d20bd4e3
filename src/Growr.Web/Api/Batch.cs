using GraphQL.DataLoader;

namespace Growr.Web.Api;

/// <summary>
/// What the fields of one level of an answer lead to, asked for together when all of them are known, each thing once. Nothing is kept for later: the next
/// level, or the next value of a subscription, asks anew and sees what is true then.
/// </summary>
internal sealed class Batch<TKey, TValue>(Func<IReadOnlyCollection<TKey>, Task<IReadOnlyDictionary<TKey, TValue>>> fetch) where TKey : notnull where TValue : class
{
    private readonly Lock _gate = new();
    private Group? _open;

    /// <summary>The value of a key, once it is wanted; null where there is none.</summary>
    public IDataLoaderResult<TValue?> Load(TKey key)
    {
        lock (_gate)
        {
            var group = _open ??= new Group();
            group.Keys.Add(key);
            return new Wanted(this, group, key);
        }
    }

    private Task<IReadOnlyDictionary<TKey, TValue>> FetchAsync(Group group)
    {
        lock (_gate)
        {
            if (_open == group) _open = null;
            return group.Fetched ??= fetch(group.Keys);
        }
    }

    private sealed class Group
    {
        public HashSet<TKey> Keys { get; } = [];

        public Task<IReadOnlyDictionary<TKey, TValue>>? Fetched { get; set; }
    }

    private sealed class Wanted(Batch<TKey, TValue> batch, Group group, TKey key) : IDataLoaderResult<TValue?>
    {
        public async Task<TValue?> GetResultAsync(CancellationToken cancellationToken = default) => (await batch.FetchAsync(group)).GetValueOrDefault(key);

        async Task<object?> IDataLoaderResult.GetResultAsync(CancellationToken cancellationToken) => await GetResultAsync(cancellationToken);
    }
}
