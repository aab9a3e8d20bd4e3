using GraphQL.DataLoader;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

public sealed class BatchTests
{
    private readonly List<string> _fetched = [];

    [Fact]
    public async Task What_is_wanted_before_the_first_value_is_taken_is_fetched_at_once_and_each_key_once()
    {
        var batch = Numbers();
        var wanted = new[] { "a", "b", "a", "c" }.Select(batch.Load).ToList();
        Assert.Empty(_fetched);
        Assert.Equal("A B A C", string.Join(' ', await Task.WhenAll(wanted.Select(one => one.GetResultAsync()))));
        Assert.Equal(["a b c"], _fetched);
    }

    [Fact]
    public async Task What_is_wanted_later_is_fetched_anew()
    {
        var batch = Numbers();
        Assert.Equal("A", await batch.Load("a").GetResultAsync());
        Assert.Equal("A", await batch.Load("a").GetResultAsync());
        Assert.Equal(["a", "a"], _fetched);
    }

    [Fact]
    public async Task What_is_not_there_is_null_and_what_fails_fails_for_each()
    {
        Assert.Null(await Numbers().Load("none").GetResultAsync());
        var failing = new Batch<string, string>(_ => throw new TimeoutException());
        foreach (var wanted in (IDataLoaderResult<string?>[])[failing.Load("a"), failing.Load("b")]) await Assert.ThrowsAsync<TimeoutException>(() => wanted.GetResultAsync());
    }

    private Batch<string, string> Numbers() => new(keys =>
    {
        _fetched.Add(string.Join(' ', keys));
        return Task.FromResult<IReadOnlyDictionary<string, string>>(keys.Where(key => key != "none").ToDictionary(key => key, key => key.ToUpperInvariant()));
    });
}
