using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Node.Running;

/// <summary>
/// The organizations of a node, and the rules by which they are added and changed. The list is in memory, because every
/// request looks at it.
/// </summary>
/// <remarks>
/// Without a cluster the list is a file, because it is needed before the database opens. A node does not start while
/// one entry is unreadable. An entry says whether its organization has moved or has begun its books again, so a guess
/// could sign a second history, and leaving it out would make it look deleted.
/// </remarks>
public abstract class OrganizationList
{
    private volatile IdIndex _index = new([], []);

    /// <summary>All organizations, in the order in which they were added.</summary>
    public abstract IReadOnlyList<Organization> Read();

    /// <summary>One organization; null when there is none of this id.</summary>
    public Organization? Find(TenantId id)
    {
        // Loops over all organizations ask this, so it must not search.
        var all = Read();
        var index = _index;
        if (!ReferenceEquals(index.Of, all))
            _index = index = new(all, all.DistinctBy(known => known.Id).ToDictionary(known => known.Id));
        return index.ById.GetValueOrDefault(id);
    }

    /// <summary>Null unless it has moved.</summary>
    public OrganizationMove? MoveOf(TenantId id) => Find(id)?.Move;

    /// <summary>Adds one.</summary>
    /// <exception cref="UserError">The id or the name is taken.</exception>
    public void Add(Organization organization) => Store(known => RequireNew(known, organization));

    /// <exception cref="UserError">The id or the name is taken.</exception>
    protected Organization RequireNew(IReadOnlyList<Organization> known, Organization organization) =>
        known.Any(other => other.Id == organization.Id || other.Name == organization.Name)
            ? throw new UserError($"This node already has an organization {organization.Name}. Choose another name.")
        : WasDeleted(organization.Id)
            ? throw new UserError("This organization was deleted. To make a new one, send another commandId.")
        : organization;

    /// <summary>Whether an ID was in use once. Books under it again would contradict those that peers have.</summary>
    internal Func<TenantId, bool> WasDeleted { get; set; } = _ => false;

    /// <summary>Hears of each organization that leaves the list, also through another member of a cluster.</summary>
    internal Action<TenantId> Removed { get; set; } = _ => { };

    /// <summary>Takes one out if it is there and a rule agrees, while nobody else changes it.</summary>
    internal abstract void Remove(TenantId id, Func<Organization, bool> rule);

    /// <summary>Changes one by the rules of <see cref="OrganizationRules"/>.</summary>
    /// <returns>As it then is. NOT_FOUND, DUPLICATE for a name that is taken, or what the rules refuse.</returns>
    public Answer<Organization> Change(TenantId id, OrganizationChange change, DateTimeOffset now)
    {
        Answer<Organization>? answer = null;
        Store(known =>
        {
            answer = Changed(known, id, change, now);
            return answer is Answer<Organization>.Granted { Value: var next } && !known.Contains(next) ? next : null;
        });
        return answer!;
    }

    /// <summary>Stores what a rule makes of the newest list, while nobody else changes it.</summary>
    /// <param name="rule">Gives the organization to be added or replaced; null when nothing changes.</param>
    protected abstract void Store(Func<IReadOnlyList<Organization>, Organization?> rule);

    /// <summary>The list with one that was added or replaced.</summary>
    protected static IReadOnlyList<Organization> With(IReadOnlyList<Organization> known, Organization next) =>
        known.Any(other => other.Id == next.Id)
            ? [.. known.Select(other => other.Id == next.Id ? next : other)]
            : [.. known, next];

    private protected static Answer<Organization> Changed(
        IReadOnlyList<Organization> known,
        TenantId id,
        OrganizationChange change,
        DateTimeOffset now
    )
    {
        if (known.FirstOrDefault(one => one.Id == id) is not { } before)
            return new Refusal(Codes.NotFound, "No such organization.");
        if (OrganizationRules.Change(before, change, now, out var next) is { } refusal)
            return refusal;
        if (known.Any(other => other.Id != id && other.Name == next.Name) && next != before)
            return new Refusal(Codes.Duplicate, "Another organization of this node already has this name.")
            {
                Field = "name",
            };
        return next;
    }

    private sealed record IdIndex(IReadOnlyList<Organization> Of, Dictionary<TenantId, Organization> ById);
}
