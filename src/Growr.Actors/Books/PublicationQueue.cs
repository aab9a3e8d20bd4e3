using System.Collections.Immutable;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Books;

/// <summary>
/// Holds back what is known about single loans of one project until it can be said without pointing at a person: a day
/// must pass, enough borrowers must stand behind the project, and rows appear in groups whose order means nothing.
/// </summary>
public sealed class PublicationQueue<TRow>
{
    /// <summary>Time between a fact and its row.</summary>
    public static readonly TimeSpan Delay = TimeSpan.FromHours(24);

    /// <summary>After this time a row appears even when few others wait with it.</summary>
    public static readonly TimeSpan PatienceMax = TimeSpan.FromDays(30);

    private Items<string, ImmutableArray<(DateTimeOffset At, TRow Row)>> _waiting = new();
    private readonly Crowd _borrowers = new();

    public void AddBorrower(string person) => _borrowers.Add(person);

    /// <summary>A loan's row is this from now on.</summary>
    public void Add(string loanRef, DateTimeOffset at, TRow row) =>
        _waiting = _waiting.SetItem(loanRef, _waiting.GetValueOrDefault(loanRef, []).Add((at, row)));

    /// <summary>The rows that may be written now, each as it was a day ago, in the order of their random references.</summary>
    public IReadOnlyList<(string LoanRef, TRow Row)> Release(DateTimeOffset now)
    {
        if (!_borrowers.HidesOne) return [];
        var ready = _waiting.Where(loan => now - loan.Value[0].At >= Delay).ToList();
        if (ready.Count < Coarse.PersonsMin && !ready.Exists(loan => now - loan.Value[0].At >= PatienceMax)) return [];
        return [.. ready.Select(loan => (loan.Key, Take(loan.Key, loan.Value, now)))];
    }

    private TRow Take(string loanRef, ImmutableArray<(DateTimeOffset At, TRow Row)> rows, DateTimeOffset now)
    {
        var old = rows.Index().Last(row => now - row.Item.At >= Delay).Index;
        _waiting = old == rows.Length - 1 ? _waiting.Remove(loanRef) : _waiting.SetItem(loanRef, rows[(old + 1)..]);
        return rows[old].Row;
    }
}
