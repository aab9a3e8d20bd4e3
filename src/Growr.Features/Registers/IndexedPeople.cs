using Growr.Actors.Tenancy;

namespace Growr.Features.Registers;

/// <summary>Finds people, and the rows that belong to them, in the index of one organization.</summary>
internal sealed class IndexedPeople(ListReader lists, PeopleKeys keys, OwnerKey owners)
{
    public ListReader Lists => lists;

    public NameRanks Ranks => new(lists, keys);

    public Dictionary<ActorId, PersonEntry> Find(IEnumerable<ActorId?> ids) =>
        Open(lists.Read(sql => PersonRow.Table.Find(sql, ids.OfType<ActorId>().Select(id => id.Value))).Values)
            .ToDictionary(person => person.Id);

    public OwnerKey Owners => owners;

    /// <summary>The rows of a query that belong to some people.</summary>
    public List<T> RowsOf<T>(ListTable<T> table, RowQuery query, IEnumerable<ActorId> people) where T : OwnedRow =>
        lists.Read(sql => owners.RowsOf(sql, table, [.. people], query));

    /// <summary>The borrowers of a branch.</summary>
    public IEnumerable<ActorId> MembersOf(int branch) => lists
        .Rows(PersonRow.Table, new RowQuery().Where("type", "=", UserType.Borrower).Where("branch", "=", (long)branch))
        .Where(row => !row.IsGone).Select(row => new ActorId(row.Id));

    public List<PersonEntry> WithContact(string contact) =>
        With(Term.OfContact(contact)).FindAll(person => person.Contact == contact);

    /// <summary>By the canonical form of a member number.</summary>
    public List<PersonEntry> WithNumber(string number) => With(new(TermKind.Number, number));

    /// <summary>By the <see cref="ShortNumber"/> of their ID.</summary>
    public List<PersonEntry> WithShortNumber(string number) =>
        Open(Beginning(ShortNumber.KeyStartOf(number), int.MaxValue));

    /// <summary>By the SHA-256 of a phone's digits, in hex.</summary>
    public List<PersonEntry> WithPhoneHash(string hash) => With(new(TermKind.PhoneHash, hash.ToUpperInvariant()));

    public List<PersonEntry> WithCards() => With(Term.Card);

    public List<PersonEntry> WithLastDigits(string digits) => With(new(TermKind.Digits, digits));

    public IEnumerable<(PersonRow Row, PersonEntry Person)> Search(SearchText search)
    {
        var clues = search.Clues.Select(one => one with { Terms = [.. one.Terms, new(TermKind.Number, one.Proof)] });
        var (named, numbered) = search.Clues is []
            ? (lists.Rows(PersonRow.Table, new()), [])
            : Candidates([.. clues], (clue, limit) => Beginning(clue.ShortKey, limit));
        var rows = named.UnionBy(numbered, row => row.Id).ToList();
        return Enumerable.Zip(rows, keys.Open(rows))
            .Where(one => search.Fits(one.Second, [], one.Second.Number, one.First.IsGone ? null : one.First.Id));
    }

    /// <summary>One person, as a search gives them; nothing if they are not here.</summary>
    public IEnumerable<(PersonRow Row, PersonEntry Person)> WithId(ActorId id)
    {
        var rows = lists.Rows(PersonRow.Table, new RowQuery().Where("id", "=", id.Value));
        return Enumerable.Zip(rows, keys.Open(rows));
    }

    private List<PersonRow> Beginning(string? start, int limit) => start is not null
        ? lists.Rows(PersonRow.Table, new RowQuery { Limit = limit }.Beginning("id", start.ToLowerInvariant()))
        : [];

    /// <summary>
    /// Narrows a search down by its rarest words. A row that fits them all fits one by itself, or all by its owner.
    /// </summary>
    /// <param name="clues">At least one.</param>
    /// <param name="direct">Reads rows that fit a word by themselves. It may stop at the number that it gets.</param>
    public (List<PersonRow> People, List<T> Rows) Candidates<T>(
        IReadOnlyList<Clue> clues, Func<Clue, int, List<T>> direct)
    {
        for (var limit = RareMax; ; limit *= 8)
        {
            var rare = (
                from clue in clues
                let entries = clue.Terms.SelectMany(term => EntriesOf(term, limit)).ToList()
                where entries.Count < limit
                let rows = direct(clue, limit)
                where rows.Count < limit
                select (Handles: keys.HandlesIn(entries), Rows: rows)).ToList();
            if (rare.Count > 0)
                return (
                    RowsOf(rare.Select(word => word.Handles).Aggregate(Enumerable.Intersect)),
                    [.. rare.SelectMany(word => word.Rows)]);
        }
    }

    private List<PersonEntry> With(Term whole) => Open(RowsOf(keys.HandlesIn(EntriesOf(whole, int.MaxValue))))
        .FindAll(person => Term.AllOf(person).Contains(whole));

    public List<PersonEntry> Open(IEnumerable<PersonRow> rows) => [.. keys.Open(rows)];

    private List<PersonRow> RowsOf(IEnumerable<long> handles) =>
        lists.Rows(PersonRow.Table, new RowQuery().Among("handle", handles.Select(handle => $"{handle}")));

    private List<byte[]> EntriesOf(Term term, int limit)
    {
        var (from, until) = keys.RangeOf(term);
        return term.Text.Length == 0 ? [] : lists.Read(sql => sql.Rows(
            $"""
            SELECT entry FROM {PeopleTables.Terms} WHERE tenant = @p1 AND entry BETWEEN @p2 AND @p3
            ORDER BY entry LIMIT @p4
            """, row => row.Bytes(), from, until, limit));
    }

    private const int RareMax = 512;
}

/// <summary>What one word of a search can stand for.</summary>
/// <param name="Terms">Of a person.</param>
/// <param name="Keys">Of a loan or payment, in capitals.</param>
/// <param name="Proof">A reference in its canonical form; empty for none.</param>
/// <param name="AmountIn">The amount that it is in a currency.</param>
internal sealed record Clue(Term[] Terms, string[] Keys, string Proof, Func<Currency, Money?> AmountIn)
{
    /// <summary>The beginning of a key, as receipts have it, in capitals; null if the word cannot be one.</summary>
    public string? ShortKey { get; init; }

    /// <summary>For any part of a folded name.</summary>
    public static Clue OfName(string part) =>
        new([new(TermKind.NamePart, part), new(TermKind.InName, part)], [], "", _ => null);
}
