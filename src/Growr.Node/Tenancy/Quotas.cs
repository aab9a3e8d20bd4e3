using System.Collections.Concurrent;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;
using Growr.Node.Running;

namespace Growr.Node.Tenancy;

/// <summary>
/// Counts what organizations use, and holds it against their quotas. Everything is counted when a request comes: there
/// are no timers. In a cluster all requests of an organization reach its home, so they are counted in one place.
/// </summary>
internal sealed class Quotas(
    OrganizationList organizations, TenantTables tables, IDocuments documents, TimeProvider clock, ActorSystem system)
{
    private readonly ConcurrentDictionary<TenantId, Counters> _counters = [];

    public FairQueue Requests { get; } = new(RequestsPerProcessor * Environment.ProcessorCount, TimeProvider.System);

    /// <summary>Null for what is not an organization: operators, investors and the public have no quota.</summary>
    public Quota? Of(TenantId tenant) => organizations.Find(tenant) is { } found ? found.Quota ?? Quota.None : null;

    /// <summary>Counts a command.</summary>
    /// <returns>Why it must wait; null if it may run.</returns>
    public async ValueTask<Refusal?> TakeCommandAsync(TenantId tenant)
    {
        if (Of(tenant) is not { } quota)
            return null;
        var (counters, now) = (CountersOf(tenant), clock.GetUtcNow());
        if (!counters.TryTake(now, quota.CommandsPerSecond))
            return Refuse(tenant, Codes.RateLimited,
                $"Your organization has used its quota of changes a second ({quota.CommandsPerSecond}). Send the same "
                    + $"request again in a second.");
        if (quota.StoredBytes is { } bytes && await counters.Storage.BytesAsync(now, MeasuredEvery) >= bytes)
            return Refuse(tenant, Codes.LimitExceeded,
                $"Your organization has used its quota of stored bytes ({bytes}). Repayments still work. Ask the "
                    + $"operator of this node for more, then send the same request again.");
        return null;
    }

    /// <summary>Counts a refusal, which a later request can overcome.</summary>
    public Refusal Refuse(TenantId tenant, string code, string message)
    {
        CountersOf(tenant).CountRefusal();
        return new Refusal(code, message) { Retryable = true };
    }

    public Task<long> StoredBytesAsync(TenantId tenant) =>
        CountersOf(tenant).Storage.BytesAsync(clock.GetUtcNow(), TimeSpan.Zero);

    /// <summary>What an organization asks of this process.</summary>
    public Traffic TrafficOf(TenantId tenant)
    {
        var (running, waiting) = Requests.CountOf(tenant);
        var (commands, refused) = _counters.GetValueOrDefault(tenant)?.Read(clock.GetUtcNow()) ?? default;
        return new Traffic(commands, running, waiting, refused);
    }

    public void Forget(TenantId tenant) => _counters.TryRemove(tenant, out _);

    private Counters CountersOf(TenantId tenant) =>
        _counters.GetOrAdd(tenant, _ => new Counters(new StorageMeter(tenant, tables, documents, system)));

    private sealed class Counters(StorageMeter storage)
    {
        private readonly Lock _lock = new();
        private long _second;
        private int _commands;
        private int _commandsBefore;
        private long _refused;

        public StorageMeter Storage => storage;

        public bool TryTake(DateTimeOffset now, int? limit)
        {
            lock (_lock)
            {
                MoveTo(now.ToUnixTimeSeconds());
                if (_commands >= limit)
                    return false;
                _commands++;
                return true;
            }
        }

        public void CountRefusal() => Interlocked.Increment(ref _refused);

        public (int Commands, long Refused) Read(DateTimeOffset now)
        {
            lock (_lock)
            {
                MoveTo(now.ToUnixTimeSeconds());
                return (_commandsBefore, _refused);
            }
        }

        private void MoveTo(long second)
        {
            // One second back is a request that read the clock a moment earlier; more is a clock that was set.
            if (second - _second is not (0 or -1))
                (_commandsBefore, _commands, _second) = (second == _second + 1 ? _commands : 0, 0, second);
        }
    }

    // Enough to fill the journal's commits while others wait for the disk.
    private const int RequestsPerProcessor = 16;
    internal static readonly TimeSpan MeasuredEvery = TimeSpan.FromSeconds(10);
}

/// <summary>What an organization asks of the node at the moment.</summary>
/// <param name="CommandsLastSecond">Changes that counted against its quota in the last whole second.</param>
/// <param name="RequestsRunning">GraphQL requests that are being worked on.</param>
/// <param name="RequestsWaiting">GraphQL requests that wait for their turn.</param>
/// <param name="Refused">Requests and changes that its quota has refused since the node started.</param>
internal sealed record Traffic(int CommandsLastSecond, int RequestsRunning, int RequestsWaiting, long Refused)
{
    public Traffic Plus(Traffic other) =>
        new(
            CommandsLastSecond + other.CommandsLastSecond,
            RequestsRunning + other.RequestsRunning,
            RequestsWaiting + other.RequestsWaiting,
            Refused + other.Refused
        );
}
