using System.Runtime.CompilerServices;
using Growr.Actors.Accounting;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Accounting;

/// <summary>The double-entry journal of an organization, made from its books as they are now.</summary>
/// <remarks>LIMIT: it reads all loans and payments, however short the period is.</remarks>
internal sealed class Ledger(GrowrNode node, UnmatchedPostings unmatched)
{
    /// <returns>The postings of a period, in the order of their days.</returns>
    public async IAsyncEnumerable<Posting> ReadAsync(
        Organization organization, DateOnly from, DateOnly until, [EnumeratorCancellation] CancellationToken stop)
    {
        using var sorted = new Spool();
        await foreach (var (posting, place) in UnsortedAsync(organization, stop))
            if (posting.On >= from && posting.On <= until)
                sorted.Add($"{posting.On:O} {place}", PostingBytes.Of(posting));
        foreach (var bytes in sorted.Read())
            yield return PostingBytes.Read(bytes);
    }

    /// <summary>
    /// What each account had before a period, what came to it and went in it, and what it had after it.
    /// </summary>
    public async Task<List<LedgerBalance>> BalancesAsync(
        Organization organization, DateOnly from, DateOnly until, CancellationToken stop)
    {
        var balances = new Dictionary<(LedgerAccount, Currency), LedgerBalance>();
        await foreach (var (posting, _) in UnsortedAsync(organization, stop))
            foreach (var (account, amount) in posting.On <= until ? posting.Lines : [])
            {
                var (key, none) = ((account, amount.Currency), Money.Zero(amount.Currency));
                var sum = balances.GetValueOrDefault(key) ?? new(account, none, none, none);
                balances[key] = posting.On < from ? sum with { Opening = sum.Opening + amount }
                    : amount.IsPositive ? sum with { Debit = sum.Debit + amount }
                    : sum with { Credit = sum.Credit - amount };
            }
        return [.. balances.Values.OrderBy(one => one.Account.Number).ThenBy(one => one.Opening.Currency.Code)];
    }

    /// <returns>All postings, each with its place within its day.</returns>
    private async IAsyncEnumerable<(Posting Posting, string Place)> UnsortedAsync(
        Organization organization, [EnumeratorCancellation] CancellationToken stop)
    {
        var (tenant, books) = (organization.Id, node.BooksOf(organization.Id));
        await books.CaughtUpAsync();
        var booked = new BookedPostings(books, await node.Dates.DaysOfAsync(organization));
        var (floats, waiting) = (await CashSlips.AllAsync(node, tenant), await unmatched.ReadAsync(tenant));
        // Cash is drawn before it is paid out.
        foreach (var slip in floats.SelectMany(one => one.Withdrawals ?? []))
            yield return (OfficePostings.OfWithdrawal(slip), "1");
        foreach (var posting in booked.Read().Concat(floats.SelectMany(one => one.Deposits).Select(CapitalPostings.Of)))
        {
            stop.ThrowIfCancellationRequested();
            // Until a repayment was taken back, the money was in its loan.
            if (Arrival.Behind(new(tenant, EntityKinds.Payments, posting.Document)) is { } id
                && waiting.TryGetValue(id, out var money) && money.On < posting.On)
                waiting[id] = (money.Arrival, posting.On);
            yield return (posting, $"2 {posting.Document}");
        }
        foreach (var (arrival, on) in waiting.Values)
            yield return (OfficePostings.Of(arrival, on), "3");
    }
}

/// <summary>An account over a period; debits are above zero.</summary>
/// <param name="Account">Which.</param>
/// <param name="Opening">Before the period.</param>
/// <param name="Debit">In the period.</param>
/// <param name="Credit">In the period.</param>
internal sealed record LedgerBalance(LedgerAccount Account, Money Opening, Money Debit, Money Credit)
{
    /// <summary>After the period.</summary>
    public Money Closing => Opening + Debit - Credit;
}
