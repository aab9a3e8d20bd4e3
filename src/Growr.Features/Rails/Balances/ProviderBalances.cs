using System.Collections.Concurrent;
using System.Numerics;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Providers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Balances;

/// <summary>
/// Compares the money with a provider of mobile money with its arrivals and payouts. Its accounts are added up, so a
/// transfer between them is no difference. Answers and reports can come late, so a reading ends when the next begins.
/// </summary>
internal sealed class ProviderBalances(GrowrNode node, AccountsStore store, RailRefusals refusals)
{
    /// <summary>Begins the keys of the orders that ask for a balance. No entity has such a key.</summary>
    public const string KeyPrefix = "balance:";

    private readonly ConcurrentDictionary<(TenantId, string), Question> _open = [];

    public async Task ReadAsync(Rail rail, CancellationToken stop)
    {
        if (rail.Provider.Balances is [])
            return;
        var (name, next) = ((rail.Tenant, rail.Kind.Name), await store.DoAsync(db => BeginAsync(db, rail)));
        if (_open.TryRemove(name, out var last) && last.Basis == next.Basis
            && last.Answers.Count == rail.Provider.Balances.Count)
            await store.DoAsync(db => CompareAsync(db, rail, last, next.Listed));
        _open[name] = next;
        var notes = await refusals.OfAsync(rail.Tenant);
        foreach (var kind in rail.Provider.Balances.Where(kind => !notes.Stops(rail, kind)))
            await HearAsync(
                rail, kind, next.Key, await rail.Provider.AskBalanceAsync(rail.OrderOf(kind, next.Key, default), stop));
    }

    /// <summary>Takes an answer or a callback. One for an earlier reading does not count.</summary>
    public async Task HearAsync(Rail rail, OrderKind kind, string key, RailNews news)
    {
        if (news.Amount is { } balance && _open.TryGetValue((rail.Tenant, rail.Kind.Name), out var open)
            && open.Key == key && open.Answers.TryAdd(kind, balance)
            && open.Answers.Count == rail.Provider.Balances.Count)
            await refusals.ClearAsync(rail, RefusalNote.Balance);
        else if (news.Cause is RefusalCause.Password)
            await refusals.NoteAsync(rail, $"{kind}", RefusalCause.Password, news.Why);
        else if (news.Cause is RefusalCause.Role or RefusalCause.NotAllowed or RefusalCause.Keys)
            await refusals.NoteAsync(rail, RefusalNote.Balance, RefusalCause.NoBalance, news.Why);
    }

    private async Task<Question> BeginAsync(AccountsDb db, Rail rail)
    {
        var sums = await db.RailItems.Where(row => row.TenantId == rail.Row.TenantId).GroupBy(row => row.Provider)
            .Select(same => new
            {
                Provider = same.Key,
                Count = same.Count(),
                In = same.Sum(row => row.Moved > 0 ? row.Moved : 0),
                Out = same.Sum(row => row.Moved < 0 ? -row.Moved : 0),
                UnderWay = same.Sum(row => row.UnderWay),
            }).ToListAsync();
        var listed = sums.Find(one => one.Provider == rail.Kind.Name) is { } own
            ? new ListedSums(own.In, own.Out, own.UnderWay + FeeOf(own.UnderWay), 0) { Fees = FeeOf(own.In + own.Out) }
            : default;
        // A row of an older release joins the sums when it is next looked at, which needs a new baseline.
        return new($"{rail.Row.Version} {sums.Find(one => one.Provider is null)?.Count}", node.Now, listed);
    }

    private static async Task<BalanceRow> CompareAsync(AccountsDb db, Rail rail, Question asked, ListedSums after)
    {
        var total = rail.Provider.TotalOf(asked.Answers.Values);
        var row = await db.BalanceAsync(rail.Tenant, rail.Kind.Name, total.Currency.Code, total.Currency.Digits);
        row.Note(asked.Basis, new(total.MinorUnits, asked.At, asked.Listed, after));
        return row;
    }

    private static BigInteger FeeOf(BigInteger amount) => amount * FeePercentMax / 100;

    private sealed record Question(string Basis, DateTimeOffset At, ListedSums Listed)
    {
        public string Key => $"{KeyPrefix}{At.ToUnixTimeSeconds()}";

        public ConcurrentDictionary<OrderKind, Money> Answers { get; } = [];
    }

    private const int FeePercentMax = 5;
}
