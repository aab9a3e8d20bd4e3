using System.Buffers.Text;
using System.Text;

namespace Growr.Features.Registers;

/// <summary>
/// Cuts one page out of a list that has an order of its own. A cursor says where the page before ended, so that no row
/// that stays in its place is shown twice or left out, whatever comes and goes meanwhile.
/// </summary>
/// <param name="paging">Which page.</param>
/// <param name="order">Name of the order; a cursor is good for its own.</param>
/// <param name="table">Of the rows.</param>
/// <param name="query">The rows and their order.</param>
internal sealed class Listed<T>(IPaging paging, string order, ListTable<T> table, RowQuery query)
    where T : class, IListRow
{
    private readonly string _name = $"{order}{(query.IsDown ? "-" : "+")}";

    public bool IsByName => query.Order == RowQuery.ByName;

    public ListTable<T> Table => table;

    public RowQuery Query => query;

    public int Size => paging.Size();

    /// <summary>Reads the page from the table.</summary>
    /// <param name="lists">Of the organization.</param>
    /// <param name="count">Length of the whole list.</param>
    /// <param name="people">Needed for people in the order of their names.</param>
    /// <exception cref="RefusedError">VALIDATION: not a page of this list.</exception>
    public Page<T> Read(ListReader lists, int count, IndexedPeople? people)
    {
        var (size, after) = (paging.Size(), After());
        var rows = lists.Rows(table, query with
        {
            After = IsByName && after is var (name, id) ? people!.Ranks.Locate(name, id) : after,
            Limit = size + 1,
            Count = count,
        });
        var named = IsByName ? people!.Open(rows.Cast<PersonRow>()) : null;
        return PageOf(rows.Select((row, at) => Placed(row, named?[at])));
    }

    /// <summary>Takes the page from all that a search has found.</summary>
    /// <exception cref="RefusedError">VALIDATION: not a page of this list.</exception>
    public Page<T> Of(IEnumerable<(T Row, PersonEntry? Person)> found) => PageOf(Rest(found));

    /// <summary>Reads only as many candidates as the page needs, unless their names give the order.</summary>
    /// <exception cref="RefusedError">VALIDATION: not a page of this list.</exception>
    public Page<T> Among(Matches<T> matches)
    {
        if (IsByName)
            return Of(matches.Among(matches.Candidates));
        for (var limit = Size + 1; ; limit *= 8)
        {
            var read = matches.CandidatesOf(query with { After = After(), Limit = limit });
            var first = Rest(read.Select(row => (row, (PersonEntry?)null))).Take(limit).Select(one => one.Row).ToList();
            var found = matches.Among(first);
            if (found.Count > Size || first.Count < limit)
                return PageOf(found.Select(one => Placed(one.Row, one.Borrower)));
        }
    }

    /// <summary>The rows behind the cursor, in order.</summary>
    private IEnumerable<(string Place, T Row)> Rest(IEnumerable<(T Row, PersonEntry? Person)> found)
    {
        var (after, sign) = (After(), query.IsDown ? -1 : 1);
        var sorted = Comparer<(string Place, string Id)>.Create((one, other) => sign * (one.Place == other.Place
            ? string.CompareOrdinal(one.Id, other.Id)
            : string.CompareOrdinal(one.Place, other.Place)));
        return found.Select(one => Placed(one.Row, one.Person))
            .Where(one => after is not { } last || sorted.Compare((one.Place, one.Row.Id), last) > 0)
            .OrderBy(one => (one.Place, one.Row.Id), sorted);
    }

    private (string Place, T Row) Placed(T row, PersonEntry? person) =>
        (IsByName ? person?.Sought ?? Place.Last : (string)table.PlaceOf(row, query.Order!), row);

    private Page<T> PageOf(IEnumerable<(string Place, T Row)> rest)
    {
        var edges = rest.Take(paging.Size() + 1).Select(one => new Edge<T>(
            Base64Url.EncodeToString(Encoding.UTF8.GetBytes($"{_name}\0{one.Place}\0{one.Row.Id}")), one.Row)).ToList();
        return paging.PageOf(edges.Take(paging.First), edges.Count > paging.First);
    }

    public (string Place, string Id)? After() =>
        paging.After is not { } text ? null
        : text.Length <= CursorLengthMax && Base64Url.IsValid(text)
            && Encoding.UTF8.GetString(Base64Url.DecodeFromChars(text)).Split('\0') is [var name, var place, var id]
            && name == _name
            ? (place, id)
            : throw RefusedError.Invalid(
                "after", "This is not a cursor of this list in this order. Use `endCursor` of the page before.");

    // A name of 120 characters, with up to four bytes each, and an id or two.
    private const int CursorLengthMax = 1_024;
}

internal static class ListedPages
{
    /// <summary>The page with what its rows are shown as; null leaves out what is gone by now.</summary>
    public static async Task<Page<TShown>> ShownAsync<T, TShown>(
        this IPaging paging, Page<T> page, Func<T, Task<TShown?>> shown)
        where T : class
        where TShown : class
    {
        var edges = await Task.WhenAll(page.Edges.Select(async edge =>
            await shown(edge.Node) is { } item ? new Edge<TShown>(edge.Cursor, item) : null));
        return paging.PageOf(edges.OfType<Edge<TShown>>(), page.PageInfo.HasNextPage);
    }
}
