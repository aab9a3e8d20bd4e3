using System.Runtime.CompilerServices;
using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Accounting;

/// <summary>The double-entry journal of an organization, made from its events and its closed months.</summary>
internal sealed class Ledger(
    GrowrNode node, Months months, MonthCheckpoints checkpoints, IEnumerable<ILedgerSource> sources)
{
    private long _loansRead;

    /// <summary>How many loans all readings have replayed.</summary>
    public long LoansRead => Interlocked.Read(ref _loansRead);

    /// <summary>The loans and payments as they are now, however long the reading takes.</summary>
    public async Task<PastLoans> LoansAsync(TenantId tenant) => await PastLoans.OpenAsync(
        node, tenant, await months.PeriodsAsync(tenant), await months.TableAsync(tenant),
        replayed: () => Interlocked.Increment(ref _loansRead));

    /// <summary>A reading for one period. If that is open, it leaves out the ended loans of a checkpoint.</summary>
    public async Task<LedgerReading> OpenAsync(
        Organization organization, DateOnly from, DateOnly until, LedgerView view, CancellationToken stop)
    {
        // The checkpoint is read first, so that it is not ahead of the reading.
        var ended = checkpoints.Find(organization.Id, from)?.Ended;
        var reading = await OpenAsync(organization, view);
        var calendar = reading.Loans.Calendar;
        var isOpen = from >= calendar.FirstOpenOn && from <= calendar.Today && from <= until;
        return isOpen && ended is not null ? reading.Without(ended, stop) : reading;
    }

    public async Task<LedgerReading> OpenAsync(Organization organization, LedgerView view = default)
    {
        var (tenant, loans) = (organization.Id, await LoansAsync(organization.Id));
        var others =
            await OthersAsync(organization, loans, await months.PostingsAsync(tenant, loans.Calendar.Closings.Length));
        return new(loans, others, await PastCapital.OpenAsync(node, loans, others)) { View = view };
    }

    /// <summary>The postings that belong to no loan, without those that closed months have stored.</summary>
    public async Task<OtherPostings> OthersAsync(Organization organization) =>
        await OthersAsync(organization, await LoansAsync(organization.Id), []);

    /// <returns>The postings of a period, in the order of their days.</returns>
    public async IAsyncEnumerable<Posting> ReadAsync(
        Organization organization, DateOnly from, DateOnly until, [EnumeratorCancellation] CancellationToken stop,
        LedgerView view = default)
    {
        using var sorted = new Spool();
        var reading = await OpenAsync(organization, from, until, view, stop);
        foreach (var (posting, place) in reading.Postings(from, until, stop))
            if (posting.On >= from)
                sorted.Add($"{posting.On:O} {place}", PostingBytes.Of(posting));
        foreach (var bytes in sorted.Read())
            yield return PostingBytes.Read(bytes);
    }

    private async Task<OtherPostings> OthersAsync(
        Organization organization, PastLoans loans, List<PlacedPosting> closed)
    {
        var cash = await CashBook.AllAsync(node, organization.Id);
        var others = new OtherPostings(loans, await node.Dates.DaysOfAsync(organization))
        {
            Funding = node.BooksOf(organization.Id).Read("funding"),
            Cash = cash,
            Transfers = await node.Get<UndividedTransfers>().IncomingAsync(organization.Id, cash),
            Closed = closed,
        };
        foreach (var source in sources)
            await source.AddToAsync(others, organization.Id);
        return others;
    }
}
