using Growr.Actors.Payments;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Payments;

/// <summary>
/// Notes the repayments that people enter while the node's date is in doubt. Like most jobs it runs only once the doubt
/// has ended, and then gives them their value dates.
/// </summary>
internal sealed class UndatedRepayments(GrowrNode node, AccountsStore store) : Job<TenantId>("undated-repayments")
{
    // The repayment is an ordinary payment that stops before it reaches its loan, and not a stored request. So a wrong
    // code or a used reference is refused while the payer is still there.

    private readonly KeyedLock _turns = new();

    /// <summary>Begins an entry. Its payment is not dated until the result is disposed.</summary>
    /// <param name="call">Of the person who enters a repayment.</param>
    /// <param name="key">The key that the payment gets.</param>
    /// <param name="named">The value date that the person has named.</param>
    public async Task<EntryDay> BeginAsync(Call call, PaymentKey key, DateOnly? named)
    {
        var clock = node.Settings.Clock;
        var (wasInDoubt, today) = (clock.IsInDoubt, await call.TodayAsync());
        if (!wasInDoubt && !clock.IsInDoubt) return new(today, Held: null);
        var dayAt = await node.Dates.DaysOfAsync(call.Organization);
        var (shown, own) = (dayAt(clock.Unchecked.GetUtcNow()), dayAt(node.Now));
        if (named > shown) throw new RefusedError(ValueDate.ToCome(named.Value, shown));
        var held = await _turns.AcquireAsync([key.Value]);
        try
        {
            await store.WriteAsync(new Sql(Insert, key.Value, call.Tenant.Value, shown.DayNumber, own.DayNumber));
            Wake(call.Tenant);
            return new(named > today ? named.Value : today, held);
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }

    public override async Task<IEnumerable<TenantId>> FindAsync() =>
        await store.ReadAsync(new(Organizations), row => new TenantId(row.GetString(0)));

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        var today = await node.TodayAsync(key);
        node.RequireAcceptedDate();
        var rows = await store.DoAsync(db => db.Set<UndatedRow>().AsNoTracking()
            .Where(row => row.TenantId == key.Value).OrderBy(row => row.NodeDay).ToListAsync(stop));
        foreach (var row in rows) await _turns.RunAsync([row.Id], () => DateAsync(key, row, today));
        return Next.Done;
    }

    private async Task<bool> DateAsync(TenantId tenant, UndatedRow row, DateOnly today)
    {
        var key = new PaymentKey(row.Id);
        var isPending = await node.Payments.Find(tenant, key) is { Status: PaymentStatus.Pending };
        // The row stays until a later run, because a backup reads the events a moment before the tables.
        if (isPending)
            (await node.Payments.Send(new PaymentCommands.DatePayment(PaymentGateway.IdOf(tenant, key),
                new($"date:{today:O}"), ActorId.System, row.EnteredOn(today), today))).OrThrow();
        else
            await store.WriteAsync(new Sql(Delete, row.Id));
        return isPending;
    }

    private const string Organizations = """SELECT DISTINCT "TenantId" FROM undated_repayments""";
    private const string Delete = """DELETE FROM undated_repayments WHERE "Id" = @p1""";

    private const string Insert = """
        INSERT INTO undated_repayments ("Id", "TenantId", "ClockDay", "NodeDay") VALUES (@p1, @p2, @p3, @p4)
        ON CONFLICT ("Id") DO NOTHING
        """;
}

/// <summary>The day that counts as today for a repayment, with the payment's lock if that day is in doubt.</summary>
internal sealed record EntryDay(DateOnly Today, IDisposable? Held) : IDisposable
{
    public bool IsInDoubt => Held is not null;

    public void Dispose() => Held?.Dispose();
}
