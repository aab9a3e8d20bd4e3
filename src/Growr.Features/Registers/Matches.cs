namespace Growr.Features.Registers;

/// <summary>What a search finds. A row's borrower is decrypted once, and only if somebody needs that row.</summary>
/// <param name="query">The conditions of its list, in no order.</param>
/// <param name="read">As from <see cref="RowSearch.Candidates"/>.</param>
/// <param name="fitting">Keeps the candidates that fit, each with its borrower.</param>
internal sealed class Matches<T>(
    RowQuery query, Func<RowQuery, List<T>> read, Func<List<T>, IEnumerable<(T Row, PersonEntry? Borrower)>> fitting)
    where T : class, IListRow
{
    private const int Few = 16;

    private readonly Lock _testing = new();
    private readonly HashSet<string> _tested = [];
    private readonly Dictionary<string, (T Row, PersonEntry? Borrower)> _found = [];

    /// <summary>All rows that fit, among some that do not.</summary>
    public List<T> Candidates => field ??= read(query);

    public bool IsEmpty => Among([.. read(query with { Limit = Few }).Take(Few)]) is [] && Among(Candidates) is [];

    /// <summary>At least the candidates up to the limit of an ordered query.</summary>
    public List<T> CandidatesOf(RowQuery part) => read(part);

    /// <summary>Tests nothing until it is enumerated.</summary>
    public IEnumerable<T> Rows()
    {
        foreach (var (row, _) in Among(Candidates))
            yield return row;
    }

    /// <summary>Those of some candidates that fit, in their order.</summary>
    public List<(T Row, PersonEntry? Borrower)> Among(IReadOnlyList<T> some)
    {
        lock (_testing)
        {
            if (some.Where(row => !_tested.Contains(row.Id)).ToList() is [_, ..] untested)
            {
                foreach (var one in fitting(untested))
                    _found[one.Row.Id] = one;
                _tested.UnionWith(untested.Select(row => row.Id));
            }
            return [.. some.Where(row => _found.ContainsKey(row.Id)).Select(row => _found[row.Id])];
        }
    }
}
