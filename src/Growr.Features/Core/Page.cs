using System.Collections.Immutable;

namespace Growr.Features.Core;

/// <summary>One page of a list.</summary>
/// <param name="Edges">The items of this page.</param>
/// <param name="PageInfo">Whether there are more pages, and how to get the next one.</param>
internal record Page<T>(ImmutableArray<Edge<T>> Edges, PageInfo PageInfo) where T : class;

/// <summary>One page of a list.</summary>
internal record CountedPage<T> : Page<T> where T : class
{
    private readonly Func<int> _count;

    public CountedPage(Page<T> page, int count) : this(page, () => count) { }

    protected CountedPage(Page<T> page, Func<int> count) : base(page) => _count = count;

    /// <summary>Number of items on all pages.</summary>
    public int TotalCount => _count();
}

/// <summary>One page of a list.</summary>
internal sealed record SummedPage<T, TTotals> : CountedPage<T> where T : class
{
    private readonly IEnumerable<TTotals> _totals;

    /// <param name="page">The items.</param>
    /// <param name="count">On all pages. Called only when somebody asks for it.</param>
    /// <param name="totals">Enumerated only when somebody asks for them.</param>
    public SummedPage(Page<T> page, Func<int> count, IEnumerable<TTotals> totals) : base(page, count) =>
        _totals = totals;

    /// <summary>Sums over all pages.</summary>
    public ImmutableArray<TTotals> Totals => [.. _totals];
}

/// <summary>One item of a list.</summary>
/// <param name="Cursor">Send this as `after` to continue behind this item.</param>
/// <param name="Node">The item.</param>
internal sealed record Edge<T>(string Cursor, T Node) where T : class;

/// <summary>Where a page begins and ends.</summary>
/// <param name="HasNextPage">True if there are more items after this page.</param>
/// <param name="HasPreviousPage">True if there are items before this page.</param>
/// <param name="StartCursor">Cursor of the first item; null on an empty page.</param>
/// <param name="EndCursor">Cursor of the last item: send it as `after` to get the next page. Null on an empty
/// page.</param>
internal sealed record PageInfo(bool HasNextPage, bool HasPreviousPage, string? StartCursor, string? EndCursor);
