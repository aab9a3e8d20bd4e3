using System.Collections.Concurrent;
using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Hypercore.Crypto;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Following;

/// <summary>The loans that our investors have funded on other nodes. The caller checks who may see them.</summary>
internal sealed class FollowedBooks(AccountsStore store, TimeProvider clock)
{
    /// <summary>A lender begins a new book after each restore. Without a limit it could fill our disk.</summary>
    public const int BooksOfProjectMax = 16;

    // An open page asks every second, and a book can have thousands of loans.
    private readonly ConcurrentDictionary<string, ((long, DateOnly) Of, FollowedSums Sums)> _sums = [];

    /// <summary>What the loans of a book add up to on a day.</summary>
    public async Task<FollowedSums> SumsAsync(FollowedBookRow book, Currency currency, DateOnly today)
    {
        if (_sums.TryGetValue(book.Place(), out var known) && known.Of == (book.LengthBlocks, today))
            return known.Sums;
        var loans = await LoansAsync(book);
        var sums = new FollowedSums(FundedLoanSums.Of(loans.ConvertAll(Shown)),
            FollowedLoan.RiskOf(loans, currency, today) is { } risk
                ? new(risk, FollowedLoan.LastPayoutIn(loans))
                : null);
        _sums[book.Place()] = ((book.LengthBlocks, today), sums);
        return sums;
    }

    /// <summary>DIFFERS and UNREADABLE last while they are true; FORKED and RESTARTED stay.</summary>
    public async Task<IReadOnlyList<string>> WarningsAsync(string organizationDid, ProjectKey project)
    {
        var books = await store.DoAsync(db => BooksAsync(db, organizationDid, project));
        string?[] warnings =
        [
            books.FindLast(book => book.Compared is not null)?.Differs == true ? "DIFFERS" : null,
            books.Exists(book => book.IsForked) ? "FORKED" : null,
            books.Count > 1 ? "RESTARTED" : null,
            books is [.., { IsUnreadable: true }] ? "UNREADABLE" : null,
        ];
        return [.. warnings.OfType<string>()];
    }

    /// <summary>The newest book that was read to its end; null before the first.</summary>
    public async Task<FollowedBookRow?> ShownAsync(string organizationDid, ProjectKey project) =>
        (await store.DoAsync(db => BooksAsync(db, organizationDid, project)))
        .FindLast(book => book.HeardAt is not null);

    /// <summary>The loans of that book, in the order of their references.</summary>
    public async Task<List<FundedLoan>> LoansAsync(
        string organizationDid, ProjectKey project, string? after = null, int count = int.MaxValue) =>
        await ShownAsync(organizationDid, project) is not { } book ? []
            : (await LoansAsync(book, after, count)).ConvertAll(Shown);

    public async Task<List<FollowedLoan>> LoansAsync(
        FollowedBookRow book, string? after = null, int count = int.MaxValue)
    {
        var (place, from) = (book.Place(), after ?? "");
        var texts = await store.DoAsync(db => db.Set<FollowedLoanRow>()
            .Where(row => row.Place == place && row.LoanRef.CompareTo(from) > 0)
            .OrderBy(row => row.LoanRef).Take(count).Select(row => row.Loan).ToListAsync());
        return texts.ConvertAll(text => JsonSerializer.Deserialize<FollowedLoan>(text, PeerJson.Options)!);
    }

    /// <summary>
    /// Keeps the loans as they are for an investor whose capital leaves, because the copy may go on for others. They
    /// are then read with the ID of the investment in place of the lender's DID.
    /// </summary>
    public async Task ShelveAsync(string organizationDid, ProjectKey project, string investment)
    {
        if (await ShownAsync(organizationDid, project) is not { } book)
            return;
        var from = book.Place();
        await store.DoAsync(async db =>
        {
            var kept = await db.Set<FollowedBookRow>().FindAsync(investment, project.Value, 1) ?? db.Add(
                new FollowedBookRow { OrganizationDid = investment, ProjectKey = project.Value, Number = 1, Book = "" })
                .Entity;
            (kept.Book, kept.LengthBlocks, kept.TreeHash, kept.HeardAt, kept.Conflict) =
                (book.Book, book.LengthBlocks, book.TreeHash, book.HeardAt, book.Conflict);
            var to = kept.Place();
            var old = await db.Set<FollowedLoanRow>().Where(row => row.Place == to)
                .ToDictionaryAsync(row => row.LoanRef);
            foreach (var loan in await db.Set<FollowedLoanRow>().Where(row => row.Place == from).ToListAsync())
                (old.GetValueOrDefault(loan.LoanRef)
                    ?? db.Add(new FollowedLoanRow { Place = to, LoanRef = loan.LoanRef }).Entity).Loan = loan.Loan;
            return true;
        });
    }

    /// <summary>The row of the book that the lender names now.</summary>
    /// <returns>Null if it has named too many.</returns>
    public Task<FollowedBookRow?> NoteAsync(string organizationDid, ProjectKey project, CoreKey key) =>
        store.DoAsync(async db =>
        {
            var books = await BooksAsync(db, organizationDid, project);
            if (books is [.., var last] && last.Book == key.ToId()) return last;
            if (books.Count < BooksOfProjectMax)
                return db.Add(new FollowedBookRow
                {
                    OrganizationDid = organizationDid,
                    ProjectKey = project.Value,
                    Number = books.Count + 1,
                    Book = key.ToId(),
                }).Entity;
            books[^1].IsUnreadable = true;
            return null;
        });

    /// <returns>The row as it is afterwards.</returns>
    public Task<FollowedBookRow> ChangeAsync(FollowedBookRow book, Action<FollowedBookRow> change) =>
        store.DoAsync(async db =>
        {
            var row = await NewestAsync(db, book);
            change(row);
            return row;
        });

    /// <summary>Stores what changed up to a length, unless another visit has come further.</summary>
    /// <returns>The row as it is afterwards; null if the book has too many loans.</returns>
    public Task<FollowedBookRow?> StoreAsync(
        FollowedBookRow book, IReadOnlyCollection<FollowedLoan> changed, long lengthBlocks, string treeHash) =>
        store.DoAsync(async db =>
        {
            var (row, place) = (await NewestAsync(db, book), book.Place());
            if (row.LengthBlocks >= lengthBlocks) return row;
            var all = db.Set<FollowedLoanRow>().Where(one => one.Place == place);
            var references = changed.Select(loan => loan.LoanRef).ToList();
            var known = await all.Where(one => references.Contains(one.LoanRef)).ToDictionaryAsync(one => one.LoanRef);
            var more = changed.Count - known.Count;
            if (more > 0 && await all.CountAsync() + more > FollowedRows.LoansMax)
                return null;
            foreach (var loan in changed)
            {
                var stored = known.GetValueOrDefault(loan.LoanRef)
                    ?? db.Add(new FollowedLoanRow { Place = place, LoanRef = loan.LoanRef }).Entity;
                stored.Loan = JsonSerializer.Serialize(loan, PeerJson.Options);
            }
            (row.LengthBlocks, row.TreeHash, row.GrewAt) = (lengthBlocks, treeHash, clock.GetUtcNow());
            return row;
        });

    private static FundedLoan Shown(FollowedLoan loan) => new FundedLoan(
        loan.LoanRef, loan.Status, loan.ContractAmount, loan.Duration, loan.PaidOutIn, loan.Repaid,
        loan.OutstandingPrincipal, loan.Bucket).With(loan.Risk);

    private static async Task<FollowedBookRow> NewestAsync(AccountsDb db, FollowedBookRow book) =>
        (await db.Set<FollowedBookRow>().FindAsync(book.OrganizationDid, book.ProjectKey, book.Number))!;

    private static Task<List<FollowedBookRow>> BooksAsync(AccountsDb db, string organizationDid, ProjectKey project) =>
        db.Set<FollowedBookRow>()
            .Where(row => row.OrganizationDid == organizationDid && row.ProjectKey == project.Value)
            .OrderBy(row => row.Number).ToListAsync();
}

/// <summary>The first is null without loans, and the second if a row does not tell its risk.</summary>
internal sealed record FollowedSums(FundedLoanSums? Owed, CopiedLoans? Risk);
