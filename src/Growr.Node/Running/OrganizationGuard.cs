using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.Serialization;
using System.Security.Cryptography;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>
/// Keeps one organization's fault from the others, wherever the node goes through all of them. A stopped organization
/// stays so until the process starts again. Faults of the node pass through, and stop nobody. Safe for many threads.
/// </summary>
/// <param name="find">Gives null for an organization that is being deleted, whose data goes piece by piece.</param>
/// <param name="log">Hears each reason once.</param>
internal sealed class OrganizationGuard(Func<TenantId, Organization?> find, ILogger log)
{
    public const string GoingBackReason = "It is going back to a backup.";

    private const string GivenUpReason = "Going back has failed, and its data is half replaced. Run growr restore "
        + "--organization again, with a backup or with the kept state.";

    private readonly ConcurrentDictionary<TenantId, string> _stopped = [];
    private readonly ConcurrentDictionary<TenantId, GoingBackCounts> _followed = [];
    private volatile string? _arriving;

    /// <summary>Hears that another member of a cluster may have changed how an organization goes back.</summary>
    public Action<TenantId> OnGoingBack { get; set; } = _ => { };

    /// <summary>What is wrong and what to do, for the operator; null unless it was stopped here.</summary>
    public string? WhyStopped(TenantId tenant) => _stopped.GetValueOrDefault(tenant)
        ?? (IsArriving(tenant) ? "It is being taken in."
            : !IsGoingBack(tenant) ? null
            : HasGivenUp(tenant) ? GivenUpReason
            : GoingBackReason);

    /// <summary>Whether waiting for it to go back is in vain.</summary>
    public bool HasGivenUp(TenantId tenant) => find(tenant)?.GoingBack?.HasGivenUp == true;

    public bool HasStopped(TenantId tenant) => WhyStopped(tenant) is not null;

    /// <summary>Whether it has stopped for a fault of its data, which a missing time zone is not.</summary>
    public bool IsDamaged(Organization organization) =>
        _stopped.ContainsKey(organization.Id) && TimeZoneInfo.TryFindSystemTimeZoneById(organization.TimeZone, out _);

    /// <summary>True from its stop until this process has forgotten what it knew before.</summary>
    public bool IsGoingBack(TenantId tenant) =>
        find(tenant)?.GoingBack is { } back && (back.Holds || back.Counts != FollowedOf(tenant));

    /// <summary>Ends the stop for damage, if the data was replaced since this process last followed.</summary>
    public void ForgetDamage(TenantId tenant, GoingBack back)
    {
        if (back.Counts.Loads != FollowedOf(tenant).Loads) _stopped.TryRemove(tenant, out _);
    }

    /// <summary>This process knows nothing of these organizations that is older than these entries.</summary>
    public void Follow(params IEnumerable<Organization> organizations)
    {
        foreach (var organization in organizations)
            if (organization.GoingBack is { Holds: false } back) _followed[organization.Id] = back.Counts;
    }

    private GoingBackCounts FollowedOf(TenantId tenant) => _followed.GetValueOrDefault(tenant) ?? new(0, 0);

    /// <summary>An organization that is being taken in counts as stopped, until this is called with null.</summary>
    public void HoldArriving(TenantId? tenant) => _arriving = tenant?.Value;

    public bool IsArriving(TenantId tenant) => _arriving is { } id && id == tenant.Value;

    public void Stop(TenantId tenant, string why)
    {
        // Data that is being replaced looks damaged.
        if (find(tenant) is { GoingBack: not { Stage: GoingBackStage.Storing } } organization
            && _stopped.TryAdd(tenant, why))
            log.LogError("{Organization} is stopped. {Reason}", organization.Label, why);
    }

    /// <exception cref="RefusedError">It is stopped.</exception>
    public void RequireRunning(TenantId tenant)
    {
        if (HasStopped(tenant)) throw new RefusedError(RefusalOf(tenant));
    }

    /// <summary>What the clients of a stopped organization are told.</summary>
    public Refusal RefusalOf(TenantId tenant) => IsGoingBack(tenant) && !HasGivenUp(tenant)
        ? GoingBack.Busy with { Code = Codes.OrgStopped, Retryable = true }
        : StoppedRouter.Told;

    /// <summary>Hears a fault of reading the journal. Only an event that cannot be decoded is damage there.</summary>
    public void StopIfDamaged(TenantId tenant, Exception fault)
    {
        if (DamageIn(fault) is SerializationException damage) Stop(tenant, ReasonOf(damage));
    }

    /// <summary>A loan or payment that cannot be read fails alone. These entities are needed for all work.</summary>
    public void HearUnreadable(EntityId entity, Exception fault)
    {
        if (entity.Kind is EntityKinds.Days or EntityKinds.Issuers or EntityKinds.Trust)
            StopIfDamaged(entity.Tenant, fault);
    }

    public void RequireTimeZone(Organization organization) =>
        Require(organization.Id, () => TimeZoneInfo.FindSystemTimeZoneById(organization.TimeZone));

    /// <summary>Does what an organization cannot work without. Any fault of its own stops it.</summary>
    public void Require(TenantId tenant, Action work)
    {
        try { work(); }
        catch (Exception fault) when (!IsOfNode(fault))
        {
            Stop(tenant, ReasonOf(DamageIn(fault) ?? fault));
        }
    }

    /// <inheritdoc cref="Require"/>
    /// <returns>False if the work has stopped it.</returns>
    public async Task<bool> RequireAsync(TenantId tenant, Func<Task> work)
    {
        try { await work(); }
        catch (Exception fault) when (!IsOfNode(fault))
        {
            Stop(tenant, ReasonOf(DamageIn(fault) ?? fault));
            return false;
        }
        return true;
    }

    /// <summary>One organization's part of an answer or a search about all; empty if that part fails.</summary>
    /// <remarks>Only damage stops it, so that no request can stop an organization by what it asks.</remarks>
    public IReadOnlyList<T> Read<T>(TenantId tenant, Func<IEnumerable<T>> read)
    {
        try { return [.. read()]; }
        // Only that book is out of service, and it has its own alert.
        catch (CoreOutOfServiceException) { return []; }
        catch (Exception fault) when (!IsOfNode(fault))
        {
            if (DamageIn(fault) is { } damage)
                Stop(tenant, ReasonOf(damage));
            else if (find(tenant) is { } organization)
                log.LogError(fault, "{Organization} cannot be read, and is left out", organization.Label);
            return [];
        }
    }

    /// <summary>Waits for the books of one organization among all. Those of a stopped one may never catch up.</summary>
    public async Task WaitAsync(TenantId tenant, Func<Task> wait)
    {
        try { await wait(); }
        catch (Exception fault)
        {
            StopIfDamaged(tenant, fault);
            if (!HasStopped(tenant)) throw;
        }
    }

    // The outer fault decides. A broken TLS connection has a cryptographic one inside, and a missing zone a file's.
    private static bool IsOfNode(Exception? fault) => fault switch
    {
        null or TimeZoneNotFoundException or SerializationException or CryptographicException => false,
        StorageException or DbException or IOException or UnauthorizedAccessException or OutOfMemoryException
            or OperationCanceledException or ObjectDisposedException or TimeoutException or AskTimeoutException
            or TypeInitializationException or DllNotFoundException or FencedException or RefusedError
            or UserError => true,
        _ => IsOfNode(fault.InnerException),
    };

    private static Exception? DamageIn(Exception? fault) => fault switch
    {
        null => null,
        _ when IsOfNode(fault) => null,
        TimeZoneNotFoundException or InvalidTimeZoneException or SerializationException
            or CryptographicException => fault,
        _ => DamageIn(fault.InnerException),
    };

    private static string ReasonOf(Exception fault) => fault switch
    {
        TimeZoneNotFoundException or InvalidTimeZoneException =>
            $"{fault.Message} Update the system's package tzdata, and start the node again.",
        SerializationException => $"One of its events cannot be read ({fault.Message}). {Restore}",
        CryptographicException => $"One of its keys is damaged ({fault.Message}). {Restore}",
        _ => $"Its data cannot be used ({fault.Message}). {Restore}",
    };

    private const string Restore = "Restore the newest good backup.";
}
