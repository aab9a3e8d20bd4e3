using System.Runtime.CompilerServices;
using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Accounting;

/// <summary>The double-entry journal of an organization, made from its events and its closed months.</summary>
/// <remarks>LIMIT: a list of postings replays all loans, however short the period is.</remarks>
internal sealed class Ledger(GrowrNode node, Months months, IEnumerable<ILedgerSource> sources)
{
    /// <summary>The loans and payments as they are now, however long the reading takes.</summary>
    public async Task<PastLoans> LoansAsync(TenantId tenant) =>
        await PastLoans.OpenAsync(node, tenant, await months.PeriodsAsync(tenant), await months.TableAsync(tenant));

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
        foreach (var (posting, place) in (await OpenAsync(organization, view)).Postings(from, until, stop))
            if (posting.On >= from)
                sorted.Add($"{posting.On:O} {place}", PostingBytes.Of(posting));
        foreach (var bytes in sorted.Read())
            yield return PostingBytes.Read(bytes);
    }

    private async Task<OtherPostings> OthersAsync(
        Organization organization, PastLoans loans, List<PlacedPosting> closed)
    {
        var others = new OtherPostings(loans, await node.Dates.DaysOfAsync(organization))
        {
            Funding = node.BooksOf(organization.Id).Read("funding"),
            Cash = await CashBook.AllAsync(node, organization.Id),
            Closed = closed,
        };
        foreach (var source in sources)
            await source.AddToAsync(others, organization.Id);
        return others;
    }
}
