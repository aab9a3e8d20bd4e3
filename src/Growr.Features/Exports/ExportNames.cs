using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Exports;

/// <summary>The loans and people of the part of an export that is being written.</summary>
internal sealed class ExportNames(
    GrowrNode node, ListReader lists, People people, Guarantors guarantors, BorrowerTexts texts, bool showsPeople)
{
    /// <summary>The headings of <see cref="NumbersOf"/>.</summary>
    public static readonly ImmutableArray<string> NumberColumns = ["Loan number", "Member number"];

    private readonly Dictionary<LoanKey, string> _importedNumbers = [];
    private readonly Dictionary<(LoanKey Loan, int Guarantee), string?> _guarantors = [];
    private Dictionary<LoanKey, LoanEntry> _loans = [];
    private IReadOnlyDictionary<string, PersonEntry> _borrowers = new Dictionary<string, PersonEntry>();
    private IReadOnlyDictionary<ActorId, PersonEntry> _people = new Dictionary<ActorId, PersonEntry>();

    public static ExportNames Of(Call call, ListReader lists) => new(
        call.Node, lists, call.Get<People>(), call.Get<Guarantors>(), call.Get<BorrowerTexts>(),
        call.Caller.KnowsPeople);

    /// <summary>Passes rows on, and knows the loan and the people of each until the next one is asked for.</summary>
    public async IAsyncEnumerable<T> AlongAsync<T>(
        IAsyncEnumerable<T> rows, Func<T, LoanKey?> loanOf, Func<T, ActorId?[]>? peopleOf = null,
        Func<T, int?>? guaranteeOf = null)
    {
        await foreach (var part in rows.Chunk(PartMax))
        {
            var keys = part.Select(loanOf).OfType<LoanKey>().ToHashSet();
            // The books are ahead of the lists by loans that have just been made.
            if ((_loans = lists.LoansOf(keys)).Count < keys.Count)
                _loans = (await node.ListsAsync(lists.Tenant)).LoansOf(keys);
            if (showsPeople)
                await ReadPeopleAsync(part.SelectMany(row => peopleOf?.Invoke(row) ?? []));
            _guarantors.Clear();
            foreach (var row in part)
            {
                if (showsPeople && guaranteeOf?.Invoke(row) is { } number)
                    await ReadGuarantorAsync(loanOf(row)!.Value, number);
                yield return row;
            }
        }
    }

    public LoanEntry LoanOf(LoanKey key) => _loans[key];

    public PersonEntry? BorrowerOf(LoanKey key) =>
        _loans.TryGetValue(key, out var loan) ? _borrowers.GetValueOrDefault(loan.UserDid) : null;

    /// <summary>How people know a loan and its borrower.</summary>
    public string?[] NumbersOf(LoanKey? loan) => loan is { } key
        ? [_importedNumbers.GetValueOrDefault(key) ?? ShortNumber.Of(key.Value), BorrowerOf(key)?.ShownNumber]
        : [null, null];

    /// <summary>The loans as they stand today.</summary>
    public async Task<LoanView[]> ViewsAsync(IReadOnlyCollection<LoanEntry> loans)
    {
        var stored = lists.ViewsOf(loans);
        return await Task.WhenAll(loans.Select(async loan =>
            stored.GetValueOrDefault(loan.Key) ?? (await node.Lending.Find(lists.Tenant, loan.Key))!));
    }

    /// <summary>Null for the borrower's money, and after an erasure.</summary>
    public string? GuarantorOf(LoanKey? loan, int? guarantee) =>
        (loan, guarantee) is ({ } key, { } number) ? _guarantors.GetValueOrDefault((key, number)) : null;

    /// <summary>
    /// Borrowers who confirm payments themselves are there by their names in projects, and the node by its own.
    /// </summary>
    public string? NameOf(ActorId? person) => person is not { } id
        ? null
        : (_people.GetValueOrDefault(id) ?? _borrowers.GetValueOrDefault(id.Value))?.Name ?? id.Value;

    /// <summary>The office's own reference for an investor is often a name.</summary>
    public string? InvestorOf(string? reference) => showsPeople ? reference : null;

    private async Task ReadPeopleAsync(IEnumerable<ActorId?> actors)
    {
        _borrowers = await people.BorrowersAsync(lists.Tenant, _loans.Values.Select(loan => loan.UserDid));
        _people = await people.FindAsync(
            lists.Tenant, actors.Concat(_borrowers.Values.Select(borrower => borrower.AgentId)).OfType<ActorId>());
        var imported = await ViewsAsync(
            [.. _loans.Values.Where(loan => loan.IsImported && !_importedNumbers.ContainsKey(loan.Key))]);
        foreach (var (loan, number) in imported.Zip(await Task.WhenAll(imported.Select(texts.NumberAsync))))
            _importedNumbers[loan.Key] = number;
    }

    private async Task ReadGuarantorAsync(LoanKey loan, int number)
    {
        if (_guarantors.ContainsKey((loan, number)))
            return;
        // A failed payment of release 1.5.0 can name a guarantee that does not exist.
        var all = (await guarantors.OfAsync(lists.Tenant, loan))!.Guarantees;
        _guarantors[(loan, number)] = all.FirstOrDefault(one => one.Number == number) is { } guarantee
            ? (await guarantors.FindAsync(lists.Tenant, guarantee))?.Name
            : null;
    }

    public const int PartMax = 250;
}
