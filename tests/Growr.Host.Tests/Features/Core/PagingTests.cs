using Growr.Features.Core;

namespace Growr.Host.Tests.Features.Core;

public sealed class PagingTests
{
    private static readonly string[] Keys = [.. Enumerable.Range(100, 900).Reverse().Select(number => $"{number}")];

    private readonly List<string> _lookedAt = [];

    [Fact]
    public async Task A_page_of_costly_items_looks_at_few_keys()
    {
        var page = await PageAsync(after: null);

        Assert.Equal(["107", "117", "127"], page.Edges.Select(edge => edge.Node));
        Assert.True(page.PageInfo.HasNextPage);
        Assert.Equal(40, _lookedAt.Count);
    }

    [Fact]
    public async Task Its_pages_have_each_item_once()
    {
        var (page, all) = (await PageAsync(after: null), new List<string>());
        for (; page.PageInfo.HasNextPage; page = await PageAsync(page.PageInfo.EndCursor))
            all.AddRange(page.Edges.Select(edge => edge.Node));

        Assert.Equal(Keys.Where(key => key.EndsWith('7')).Reverse(), all.Concat(page.Edges.Select(edge => edge.Node)));
    }

    private Task<Page<string>> PageAsync(string? after) => new Wanted(3, after).FindAsync(Keys, "item/", some =>
    {
        _lookedAt.AddRange(some);
        return Task.FromResult(some.Where(key => key.EndsWith('7')));
    }, item => item);

    private sealed record Wanted(int First, string? After) : IPaging;
}
