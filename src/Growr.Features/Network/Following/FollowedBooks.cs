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
    /// <summary>A lender begins a new book after each restore. Without a limit it could fill our disk. A book that
    /// was last read over a year ago no longer counts.</summary>
    public const int BooksOfProjectMax = 16;

    private long _loansRead;

    /// <summary>How many stored loans were read.</summary>
    public long LoansRead => Interlocked.Read(ref _loansRead);

    public static string PositionOf(string? paidOutIn, string loanRef) =>
        LoanEntry.PlaceAmongNewest(paidOutIn is null ? null : DateOnly.ParseExact(paidOutIn, "yyyy-MM"), loanRef);

    /// <summary>What the loans of a book add up to on a day.</summary>
    public async Task<FollowedSums> SumsAsync(FollowedBookRow book, Currency currency, DateOnly today)
    {
        var totals = await TotalsAsync(book);
        return new(
            totals.Loans > 0 ? FundedLoanSums.Of(new(totals.Principal, currency), new(totals.Late, currency)) : null,
            totals.RiskOn(today, currency) is { } risk ? new(risk, totals.LastPayoutIn()) : null);
    }

    public async Task<FollowedTotals> TotalsAsync(FollowedBookRow book) =>
        CurrentTotalsIn(book) ?? await store.DoAsync(async db => await TotalsAsync(db, await NewestAsync(db, book)));

    /// <summary>FORKED and RESTARTED stay, and the others last while they are true.</summary>
    public async Task<IReadOnlyList<string>> WarningsAsync(string organizationDid, ProjectKey project)
    {
        var books = await store.DoAsync(db => BooksAsync(db, organizationDid, project));
        string?[] warnings =
        [
            books.FindLast(book => book.Compared is not null)?.Differs == true ? "DIFFERS" : null,
            books.Exists(book => book.IsForked) ? "FORKED" : null,
            books.Count > 1 ? "RESTARTED" : null,
            books is [.., { IsUnreadable: true }] ? "UNREADABLE" : null,
            books is [.., { IsNearlyFull: true }] ? "NEARLY_FULL" : null,
        ];
        return [.. warnings.OfType<string>()];
    }

    /// <summary>How near a project is to the most books in a year, and to the most running loans.</summary>
    public async Task<List<(string Name, Fullness Fullness)>> LimitsAsync(string organizationDid, ProjectKey project)
    {
        var books = await store.DoAsync(db => BooksAsync(db, organizationDid, project));
        var totals = books is [.., var newest] ? CurrentTotalsIn(newest) : null;
        return
        [
            (LedgerLimits.Books, new(books.Count(IsRecent), BooksOfProjectMax)),
            (LedgerLimits.Loans, new(totals?.RunningLoans ?? 0, FollowedRows.RunningLoansMax)),
        ];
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
        return texts.ConvertAll(Read);
    }

    /// <summary>The loans of the shown book, in the order of <see cref="PositionOf"/>.</summary>
    public async Task<List<FundedLoan>> NewestLoansAsync(
        string organizationDid, ProjectKey project, string? after, int count)
    {
        if (await ShownAsync(organizationDid, project) is not { } book)
            return [];
        await TotalsAsync(book);
        var place = book.Place();
        var from = after ?? "";
        var texts = await store.DoAsync(db => db.Set<FollowedLoanRow>()
            .Where(row => row.Place == place && row.Position.CompareTo(from) > 0)
            .OrderBy(row => row.Position).Take(count).Select(row => row.Loan).ToListAsync());
        return texts.ConvertAll(text => Shown(Read(text)));
    }

    /// <summary>All loans of a book, a few at a time.</summary>
    public async IAsyncEnumerable<FollowedLoan> AllLoansAsync(FollowedBookRow book)
    {
        for (var after = ""; await LoansAsync(book, after, LoansPerRead) is [.., var last] some; after = last.LoanRef)
            foreach (var loan in some)
                yield return loan;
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
            kept.Totals = null;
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
            if (books.Count(IsRecent) < BooksOfProjectMax)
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
    /// <returns>The row as it is afterwards; null if the book has too many running loans.</returns>
    public Task<FollowedBookRow?> StoreAsync(
        FollowedBookRow book, IReadOnlyCollection<FollowedLoan> changed, long lengthBlocks, string treeHash) =>
        store.DoAsync(async db =>
        {
            var (row, place) = (await NewestAsync(db, book), book.Place());
            if (row.LengthBlocks >= lengthBlocks) return row;
            // The totals may load loans that another visit has just stored, which must then be among the known ones.
            var totals = await TotalsAsync(db, row) with { LengthBlocks = lengthBlocks };
            var all = db.Set<FollowedLoanRow>().Where(one => one.Place == place);
            var references = changed.Select(loan => loan.LoanRef).ToList();
            var known = await all.Where(one => references.Contains(one.LoanRef)).ToDictionaryAsync(one => one.LoanRef);
            foreach (var loan in changed)
                totals = totals.Replace(known.TryGetValue(loan.LoanRef, out var old) ? Read(old.Loan) : null, loan);
            if (totals.IsTooLarge())
                return null;
            row.Totals = JsonSerializer.Serialize(totals);
            foreach (var loan in changed)
            {
                var stored = known.GetValueOrDefault(loan.LoanRef)
                    ?? db.Add(new FollowedLoanRow { Place = place, LoanRef = loan.LoanRef }).Entity;
                stored.Loan = JsonSerializer.Serialize(loan, PeerJson.Options);
                stored.Position = PositionOf(loan.PaidOutIn, loan.LoanRef);
            }
            (row.LengthBlocks, row.TreeHash, row.GrewAt) = (lengthBlocks, treeHash, clock.GetUtcNow());
            return row;
        });

    /// <summary>Makes totals and positions from all loans if they are missing or outdated.</summary>
    private async Task<FollowedTotals> TotalsAsync(AccountsDb db, FollowedBookRow book)
    {
        if (CurrentTotalsIn(book) is { } current)
            return current;
        var place = book.Place();
        var rows = await db.Set<FollowedLoanRow>().Where(row => row.Place == place).ToListAsync();
        var loans = rows.ConvertAll(row => Read(row.Loan));
        foreach (var (row, loan) in rows.Zip(loans))
            row.Position = PositionOf(loan.PaidOutIn, loan.LoanRef);
        var totals =
            FollowedTotals.Of(loans) with { LengthBlocks = book.LengthBlocks, AmountsSinceBlocks = book.LengthBlocks };
        book.Totals = JsonSerializer.Serialize(totals);
        return totals;
    }

    private bool IsRecent(FollowedBookRow book) => !(book.HeardAt < clock.GetUtcNow().AddYears(-1));

    private static FollowedTotals? CurrentTotalsIn(FollowedBookRow book) =>
        book.Totals is { } json && JsonSerializer.Deserialize<FollowedTotals>(json) is { } totals
        && totals.LengthBlocks == book.LengthBlocks ? totals : null;

    private FollowedLoan Read(string json)
    {
        Interlocked.Increment(ref _loansRead);
        return JsonSerializer.Deserialize<FollowedLoan>(json, PeerJson.Options)!;
    }

    private static FundedLoan Shown(FollowedLoan loan) => new FundedLoan(
        loan.LoanRef, loan.Status, loan.ContractAmount, loan.Duration, loan.PaidOutIn, loan.Repaid,
        loan.OutstandingPrincipal, loan.Bucket).With(loan.Risk);

    private static async Task<FollowedBookRow> NewestAsync(AccountsDb db, FollowedBookRow book) =>
        (await db.Set<FollowedBookRow>().FindAsync(book.OrganizationDid, book.ProjectKey, book.Number))!;

    private static Task<List<FollowedBookRow>> BooksAsync(AccountsDb db, string organizationDid, ProjectKey project) =>
        db.Set<FollowedBookRow>()
            .Where(row => row.OrganizationDid == organizationDid && row.ProjectKey == project.Value)
            .OrderBy(row => row.Number).ToListAsync();

    private const int LoansPerRead = 2_000;
}

/// <summary>The first is null without loans, and the second if a row does not tell its risk.</summary>
internal sealed record FollowedSums(FundedLoanSums? Owed, CopiedLoans? Risk);
