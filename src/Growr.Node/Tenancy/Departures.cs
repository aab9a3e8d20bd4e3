using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Custody;
using Growr.Node.Running;

namespace Growr.Node.Tenancy;

/// <summary>
/// Keeps an organization that has moved from going on here too. Its status stops requests and jobs. Before its last
/// copy the journal is fenced, which stops a cluster member that has not heard of the move. After that copy the node's
/// keys list the move, so that a backup from before it restores the organization as moved.
/// </summary>
internal sealed class Departures(NodeFolder folder, TenantTables tables)
{
    // Unlike a deletion, a move fences no other table, because the organization still gets e-mails and audit entries.
    // So its last copy waits for running requests.

    /// <summary>The list among the keys.</summary>
    public const string ListName = "moved-organizations.json";

    private readonly DeletionFence _fence = new(tables);

    private ICustody Custody => folder.PersonKeys.Custody;

    public static ImmutableArray<Departure> ListedIn(ICustody keys) =>
        [.. keys.Read<Departure[]>(ListName)?.Content ?? []];

    public static void Unlist(ICustody keys, TenantId tenant)
    {
        if (ListedIn(keys).Any(departure => departure.Id == tenant.Value))
            keys.Change(change => change.Write(ListName, Others(keys, tenant)));
    }

    /// <summary>Finishes what a crash or a restore has left. Call it before any organization is opened.</summary>
    public void Load()
    {
        foreach (var (id, move) in ListedIn(Custody))
        {
            var tenant = new TenantId(id);
            if (folder.Organizations.Find(tenant) is { Move: null })
                Change(tenant, new OrganizationChange.Move(move.To) { Command = NewCommand() }, move.At);
            if (folder.Organizations.MoveOf(tenant) is { LastCopy: null } open)
                Note(tenant, open, move.LastCopy!);
        }
        foreach (var tenant in _fence.WithClosedJournal())
            ForgetIfResumed(tenant);
    }

    /// <summary>When it returns, the journal has all events that the organization will ever have here.</summary>
    public void Fence(TenantId tenant)
    {
        _fence.CloseJournal(tenant);
        ForgetIfResumed(tenant);
    }

    public void NoteLastCopy(TenantId tenant, OrganizationMove move, string name)
    {
        var departure = new Departure(tenant.Value, move with { LastCopy = name });
        Custody.Change(change => change.Write<Departure[]>(ListName, [.. Others(Custody, tenant), departure]));
        if (!Note(tenant, move, name))
            Unlist(Custody, tenant);
    }

    public void ForgetIfResumed(TenantId tenant)
    {
        (folder.Organizations as OrganizationRows)?.Refresh();
        if (folder.Organizations.Find(tenant) is not { Move: null, GoingBack: not { Holds: true } })
            return;
        Unlist(Custody, tenant);
        tables.Events.Change(Locks.Deletions, events => DeletionFence.OpenJournal(events, tenant));
    }

    /// <returns>False if an operator has resumed the organization meanwhile.</returns>
    private bool Note(TenantId tenant, OrganizationMove move, string name) =>
        Change(tenant, new OrganizationChange.NoteLastCopy(move, name) { Command = NewCommand() }, move.At)
        || folder.Organizations.MoveOf(tenant) is { LastCopy: not null };

    private bool Change(TenantId tenant, OrganizationChange change, DateTimeOffset at) =>
        folder.Organizations.Change(tenant, change, at) is Answer<Organization>.Granted;

    private static Departure[] Others(ICustody keys, TenantId tenant) =>
        [.. ListedIn(keys).Where(departure => departure.Id != tenant.Value)];

    private static CommandId NewCommand() => new(Ids.NewRandom());
}

/// <summary>An organization whose last copy is stored.</summary>
internal sealed record Departure(string Id, OrganizationMove Move);
