using System.Collections.Concurrent;
using System.Globalization;
using System.Numerics;
using System.Threading.Channels;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core;

/// <summary>
/// Who did what, when, and what came of it: one chain of rows for each organization, and one for the node. One writer makes the chains, and stores all that waits
/// in one commit; whoever did something is answered after that.
/// </summary>
internal sealed class AuditLog : IAsyncDisposable
{
    public const string Done = "DONE";
    public const string Failed = "FAILED";

    private readonly AccountsStore _store;
    private readonly AccountKeys _keys;
    private readonly TimeProvider _clock;
    private readonly Channel<Entry> _entries = Channel.CreateBounded<Entry>(WaitingMax);
    // The newest row of each chain, unless another member of a cluster has written to it since.
    private readonly ConcurrentDictionary<string, End> _ends = [];
    private readonly Task _writing;

    // What each person was refused in this minute.
    private readonly Dictionary<ActorId, int> _refused = [];
    private long _minute;

    public AuditLog(AccountsStore store, AccountKeys keys, TimeProvider clock)
    {
        (_store, _keys, _clock) = (store, keys, clock);
        _writing = Task.Run(WriteAsync);
    }

    /// <summary>Returns when it is stored.</summary>
    /// <param name="tenant">In whose chain.</param>
    /// <param name="actor">Who.</param>
    /// <param name="action">What, as the API calls it.</param>
    /// <param name="target">The id of what it was done to.</param>
    /// <param name="outcome">What came of it.</param>
    /// <param name="reason">Why, where the action takes one of a few reasons.</param>
    /// <param name="beside">Stored in the same commit; see <see cref="Call.WithAudit"/>.</param>
    public async Task AppendAsync(TenantId tenant, ActorId actor, string action, string? target, string outcome,
        string? reason = null, IReadOnlyList<Sql>? beside = null)
    {
        var entry = new Entry(tenant, actor, action, target, outcome, reason, _clock.GetUtcNow(), new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        await _entries.Writer.WriteAsync(entry with { Beside = beside ?? [] });
        await entry.Stored.Task;
    }

    /// <summary>
    /// Notes what somebody was refused, or what failed: so many in a minute each by itself, then only every one that doubles their number, which it says. Else whoever may sign in
    /// could fill the disk.
    /// </summary>
    /// <inheritdoc cref="AppendAsync"/>
    public Task RefuseAsync(TenantId tenant, ActorId actor, string action, string outcome, string? reason = null) => CountOf(actor) switch
    {
        <= RefusedMax => AppendAsync(tenant, actor, action, null, outcome, reason),
        var count when BitOperations.IsPow2(count) => AppendAsync(tenant, actor, action, null, outcome, $"REFUSALS_{count}"),
        _ => Task.CompletedTask,
    };

    private int CountOf(ActorId actor)
    {
        var minute = _clock.GetUtcNow().ToUnixTimeSeconds() / 60;
        lock (_refused)
        {
            if (minute != _minute) _refused.Clear();
            _minute = minute;
            return _refused[actor] = _refused.GetValueOrDefault(actor) + 1;
        }
    }

    /// <summary>What is looked for in a part of an organization's chain, oldest first, and whether each row is what was written after the one before it.</summary>
    public Task<List<(AuditRow Row, bool IsIntact)>> ReadAsync(TenantId tenant, long after, int countMax, AuditFilter? filter = null) => _store.DoAsync(async db =>
    {
        var chain = db.Audit.AsNoTracking().Where(row => row.TenantId == tenant.Value);
        var rows = await (filter?.Of(chain) ?? chain).Where(row => row.Seq > after).OrderBy(row => row.Seq).Take(countMax).ToListAsync();
        // The row before need not be one that is looked for.
        var places = rows.ConvertAll(row => row.Seq - 1);
        var hashes = await chain.Where(row => places.Contains(row.Seq)).ToDictionaryAsync(row => row.Seq, row => row.Hash);
        return rows.ConvertAll(row => (row, row.PrevHash == (row.Seq == 1 ? "" : hashes.GetValueOrDefault(row.Seq - 1))
            && row.Hash == HashOf(_keys.Of(tenant), row, row.PrevHash)));
    });

    /// <summary>A chain may have been hashed again.</summary>
    public void ForgetEnds() => _ends.Clear();

    public async ValueTask DisposeAsync()
    {
        _entries.Writer.Complete();
        await _writing;
    }

    private async Task WriteAsync()
    {
        while (await _entries.Reader.WaitToReadAsync())
        {
            var batch = new List<Entry>();
            while (batch.Count < BatchMax && _entries.Reader.TryRead(out var entry)) batch.Add(entry);
            try
            {
                foreach (var end in await StoreAsync(batch)) _ends[end.TenantId] = end;
                foreach (var entry in batch) entry.Stored.SetResult();
            }
            catch (Exception fault)     // whatever it is is told to whoever waits; who comes after must find the writer here
            {
                _ends.Clear();
                foreach (var entry in batch) entry.Stored.SetException(fault);
            }
        }
    }

    /// <returns>The rows at which the chains now end.</returns>
    private async Task<List<End>> StoreAsync(List<Entry> batch)
    {
        while (true)
        {
            try { return await TryAsync(batch); }
            // What these rows say was done, so it is no answer that others were quicker, however often: each time they got something done, too.
            catch (DbUpdateException lost) when (StorageFaults.Of(lost) == StorageFault.Conflict) { }
        }
    }

    private async Task<List<End>> TryAsync(List<Entry> batch)
    {
        var (ends, statements) = (new List<End>(), new List<Sql>());
        foreach (var chain in batch.GroupBy(entry => entry.Tenant.Value))
        {
            // When this is done again, somebody else has written to the chain.
            var (tenant, seq, prev) = _ends.TryRemove(chain.Key, out var end) ? end : await EndOfAsync(chain.Key);
            foreach (var entry in chain)
            {
                var (actor, action, outcome) = (entry.Actor.Value, entry.Action, entry.Outcome);
                var hash = Hash(_keys.Of(tenant), tenant, ++seq, entry.At,
                    actor, action, entry.Target, outcome, prev, entry.Reason);
                statements.Add(new(Insert, tenant, seq, entry.At.ToUnixTimeMilliseconds(), actor, action,
                    Sql.OrNull(entry.Target), Sql.OrNull(entry.Reason), outcome, prev, hash));
                statements.AddRange(entry.Beside);
                prev = hash;
            }
            ends.Add(new End(tenant, seq, prev));
        }
        await _store.WriteAsync(statements);
        return ends;
    }

    private async Task<End> EndOfAsync(string tenant) =>
        (await _store.ReadAsync(new(Newest, tenant), row => new End(tenant, row.GetInt64(0), row.GetString(1))))
        .SingleOrDefault(new End(tenant, 0, ""));

    public static string HashOf(OrganizationKeys keys, AuditRow row, string prev) =>
        Hash(keys, row.TenantId, row.Seq, row.At, row.Actor, row.Action, row.Target, row.Outcome, prev, row.Reason);

    private static string Hash(OrganizationKeys keys, string tenant, long seq, DateTimeOffset at, string actor,
        string action, string? target, string outcome, string prev, string? reason) =>
        keys.Lookup("audit", string.Join('\n', tenant, seq.ToString(CultureInfo.InvariantCulture),
            at.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture), actor, action, target ?? "", outcome,
            reason is null ? prev : $"{prev}\n{reason}"));

    /// <summary>Of one person in one minute: more than anybody gets who looks at the answers.</summary>
    internal const int RefusedMax = 32;

    private const int WaitingMax = 1_000;
    private const int BatchMax = 200;

    private const string Newest = """SELECT "Seq", "Hash" FROM audit WHERE "TenantId" = @p1 ORDER BY 1 DESC LIMIT 1""";

    private const string Insert = """
        INSERT INTO audit
            ("TenantId", "Seq", "At", "Actor", "Action", "Target", "Reason", "Outcome", "PrevHash", "Hash")
        VALUES (@p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, @p9, @p10)
        """;

    private sealed record End(string TenantId, long Seq, string Hash);

    private sealed record Entry(TenantId Tenant, ActorId Actor, string Action, string? Target, string Outcome,
        string? Reason, DateTimeOffset At, TaskCompletionSource Stored)
    {
        public IReadOnlyList<Sql> Beside { get; init; } = [];
    }
}
