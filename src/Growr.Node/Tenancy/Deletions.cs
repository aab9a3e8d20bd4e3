using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Node.Tenancy;

/// <summary>
/// Deletes organizations. One is deleted from the moment it leaves the list of organizations; its data follows in the
/// background. Every process does that work when it hears of a deletion and when it starts, so a deletion ends whoever
/// is killed, and reaches the folder of a member that was down.
/// </summary>
internal sealed class Deletions : Job<TenantId>
{
    private readonly GrowrNode _node;
    private readonly NodeFolder _folder;
    private readonly JournalReader _journal;
    private readonly DeletionRows _rows;
    private readonly TenantPurge _purge;
    private readonly Database _accounts;
    private readonly ConcurrentDictionary<TenantId, bool> _deleted = [];

    public Deletions(GrowrNode node, NodeFolder folder, TenantTables tables, JournalReader journal)
        : base("deletions")
    {
        (_node, _folder, _journal, _accounts) = (node, folder, journal, tables.Accounts);
        (_rows, _purge) = (new DeletionRows(tables.Events), new TenantPurge(node, folder, tables));
        folder.Organizations.WasDeleted = tenant => RowOf(tenant) is not null;
        folder.Organizations.Removed = Note;
    }

    public override int KeysAtOnceMax => 1;

    public override TimeSpan AfterFault => TimeSpan.FromSeconds(2);

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    /// <summary>Whether this process has heard that an organization is deleted.</summary>
    public bool Has(TenantId tenant) => _deleted.ContainsKey(tenant);

    /// <summary>All that it has heard of.</summary>
    public IEnumerable<TenantId> All => _deleted.Keys;

    /// <summary>The names of all books that a deleted organization has had.</summary>
    public IEnumerable<string> BooksOf(TenantId tenant)
    {
        // An investors' book is noted among the editions, by its whole name.
        var noted = _rows.EditionsOf(tenant).ToLookup(name => InvestorsBook.KindOf(name) is null);
        return BookCores.NamesOf(tenant, noted[true]).Concat(noted[false]);
    }

    /// <summary>Whether this process has done its part of a deletion.</summary>
    public bool IsPurgedHere(TenantId tenant) => _deleted.GetValueOrDefault(tenant);

    /// <summary>Reads which organizations are deleted. Call it before any is opened.</summary>
    public void Load()
    {
        var noted = _rows.Read().Select(row => row.Id).ToHashSet();
        // A backup from before a deletion was restored with the keys from after it.
        foreach (var tenant in _folder.PersonKeys.Ring.Destroyed)
            if (noted.Add(tenant) || _folder.Organizations.Find(tenant) is not null)
            {
                Record(tenant);
                _folder.Organizations.Remove(tenant, _ => true);
            }
        if (noted.Count > 0)
            Refresh();
        foreach (var tenant in noted.Where(tenant => _folder.Organizations.Find(tenant) is null))
            Note(tenant);
    }

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(All.Where(tenant => !IsPurgedHere(tenant)));

    // A deleted organization has no home, and every process has its own part to remove.
    protected override TenantId? OwnerOf(TenantId key) => null;

    /// <summary>Null for an organization that was not deleted.</summary>
    public OrganizationDeletion? Find(TenantId tenant)
    {
        var row = RowOf(tenant);
        Refresh();
        return _folder.Organizations.Find(tenant) is null ? row : null;
    }

    /// <summary>Deletes an organization, unless that looks like a mistake. A repeat gets the same deletion.</summary>
    public Answer<OrganizationDeletion> Begin(TenantId tenant, string name)
    {
        Refresh();
        var business = new OpenBusiness(tenant, _journal);
        // Twice, so that a long journal is not read while nobody else can change an organization.
        var refusal = _folder.Organizations.Find(tenant) is { } found ? RefusalOf(found, name, business) : null;
        if (refusal is null)
            _folder.Organizations.Remove(tenant, newest =>
            {
                if ((refusal = RefusalOf(newest, name, business)) is null)
                    Record(tenant);
                return refusal is null;
            });
        if (refusal is null && RowOf(tenant) is { } deletion)
            return deletion;
        return refusal ?? new Refusal(Codes.NotFound, "No such organization.");
    }

    private void Record(TenantId tenant)
    {
        var editions = _folder.Organizations.Find(tenant)?.BookEditions ?? [];
        _rows.Begin(tenant, [.. editions, .. InvestorsBooksOf(tenant)], Now);
    }

    private List<string> InvestorsBooksOf(TenantId tenant) => !_accounts.Has("investors_books") ? []
        : _accounts.Use(connection => connection.Rows(
            """SELECT "Name" FROM investors_books WHERE "TenantId" = @p1""", row => row.GetString(0), tenant.Value));

    private Refusal? RefusalOf(Organization organization, string name, OpenBusiness business)
    {
        if (name != organization.Name)
            return new Refusal(Codes.Validation,
                $"The organization with this ID is not called {TypedText.Quoted(name)}. Check the ID and the name.")
            {
                Field = "name",
            };
        if (organization.GoingBack is { Holds: true })
            return GoingBack.Busy;
        // Its loans and debts go on at its new host.
        if (organization.Move is { } move)
            return move.LastCopy is null ? move.ToRefusal() with { Code = Codes.IllegalState } : null;
        if (organization.Status != OrganizationStatus.Suspended)
            return new Refusal(Codes.IllegalState,
                "Only a suspended organization can be deleted. Let an admin export it, then suspend it.");
        try
        {
            return organization.IsSandbox ? null : business.Find(_node.Dates.DayAt(organization));
        }
        catch (System.Data.Common.DbException away)
        {
            throw new StorageException(away);
        }
    }

    private void Note(TenantId tenant)
    {
        if (!_deleted.TryAdd(tenant, false))
            return;
        _node.StatusLists.Forget(tenant);
        _node.Identities.Forget(tenant);
        Wake(tenant);
    }

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        // Asked first, because it waits until the organization has left this process's list.
        var deletion = Find(tenant);
        await _purge.ClearProcessAsync(tenant);
        var isOpen = deletion is { FinishedAt: null };
        if (isOpen || _purge.HasCheckpoints(tenant))
            await _purge.ClearSharedAsync(tenant, stop);
        if (isOpen)
            _rows.Finish(tenant, Now);
        _deleted[tenant] = true;
        return Next.Done;
    }

    private OrganizationDeletion? RowOf(TenantId tenant) => _rows.Read().FirstOrDefault(row => row.Id == tenant);

    private void Refresh() => (_folder.Organizations as OrganizationRows)?.Refresh();

    private DateTimeOffset Now => _node.Settings.Clock.GetUtcNow();
}
