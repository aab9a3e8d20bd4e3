using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Guests;

/// <summary>Keeps strangers from filling an organization's office, tables and audit log.</summary>
internal sealed class GuestLimits(GrowrNode node, AccountsStore store, AccountKeys keys, NetworkMetrics metrics)
{
    public const int OpenRequestsMax = 20;
    public const int RequestsOfHostPerDayMax = 5;
    public const int StepsPerHourMax = 100;

    private readonly Dictionary<ActorId, int> _steps = [];
    private long _hour;

    /// <summary>Counts a request from an UNKNOWN node, once however often it is sent.</summary>
    /// <exception cref="RefusedError">LIMIT_EXCEEDED, or RATE_LIMITED for a host.</exception>
    public async Task TakeRequestAsync(EntityId place, CommandId command, string? host)
    {
        var request = new GuestRequestRow
        {
            Place = place.Key,
            CommandId = command.Value,
            TenantId = place.Tenant.Value,
            Host = keys.Lookup("host of a guest", $"{place.Tenant}/{host}"),
            At = node.Now,
        };
        var open = IntentRows.All(node.BooksOf(place.Tenant).Read("funding"))
            .Where(one => one.Status == IntentStatus.Requested)
            .Select(one => IntentGateway.IdOf(place.Tenant, one.Id).Key).ToHashSet();
        if (await store.DoAsync(db => TakeAsync(db, request, open)) is { } refusal)
            throw Counted(refusal);
    }

    /// <summary>Counts any step of a guest. Each is a line in the audit log, also a repeat.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public void TakeStep(ActorId guest)
    {
        var hour = node.Now.ToUnixTimeSeconds() / TimeSpan.SecondsPerHour;
        lock (_steps)
        {
            if (hour != _hour) _steps.Clear();
            _hour = hour;
            if ((_steps[guest] = _steps.GetValueOrDefault(guest) + 1) > StepsPerHourMax)
                throw Counted(PeerCalls.NotNow with { Code = Codes.RateLimited });
        }
    }

    private static async Task<Refusal?> TakeAsync(AccountsDb db, GuestRequestRow request, HashSet<string> open)
    {
        var earlier = await db.Set<GuestRequestRow>().Where(row => row.TenantId == request.TenantId).ToListAsync();
        var dayBefore = request.At.AddDays(-1);
        if (earlier.Select(row => row.Place).Distinct().Count(open.Contains) >= OpenRequestsMax)
            return new Refusal(Codes.LimitExceeded,
                "This lender has too many open requests from nodes that it does not know. Ask it for an invitation.");
        if (earlier.Exists(row => row.Place == request.Place && row.CommandId == request.CommandId))
            return null;
        if (earlier.Count(row => row.Host == request.Host && row.At > dayBefore) >= RequestsOfHostPerDayMax)
            return new Refusal(Codes.RateLimited,
                $"This lender takes {RequestsOfHostPerDayMax} requests a day from one address. Try again tomorrow.");
        db.RemoveRange(earlier.Where(row => row.At <= dayBefore && !open.Contains(row.Place)));
        db.Add(request);
        return null;
    }

    private RefusedError Counted(Refusal refusal)
    {
        metrics.Refused("investor");
        return new(refusal);
    }
}

/// <summary>A request from an UNKNOWN node. It is kept while it is open, and for a day at least.</summary>
internal sealed class GuestRequestRow
{
    /// <summary>The key of the intents' entity.</summary>
    public required string Place { get; init; }

    public required string CommandId { get; init; }

    public required string TenantId { get; init; }

    /// <summary>A keyed hash of the address.</summary>
    public required string Host { get; init; }

    public required DateTimeOffset At { get; init; }
}
