using System.Data.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Features.Accounts;

namespace Growr.Features.Registers;

/// <summary>
/// Keeps the index by which people are searched and sorted. Whoever needs it first brings it up to date, so no command
/// pays for it.
/// </summary>
internal sealed class PeopleIndex(
    GrowrNode node, People people, PeopleChanges changes, NameSearch names, Subjects subjects)
{
    private readonly KeyedLock _turns = new();
    private volatile int _madeGeneration = -1;

    /// <summary>With every change of an account that was stored before.</summary>
    public Task<IndexedPeople> OfAsync(TenantId tenant) => InTurnAsync(tenant, tables => FollowAsync(tenant, tables));

    /// <summary>The same, and the loans, payments and declined applications in the tables know their owners.</summary>
    public Task<IndexedPeople> LinkedAsync(TenantId tenant) => InTurnAsync(tenant, tables => LinkAsync(tenant, tables));

    /// <summary>A person or a credit record was erased, which must not wait for the next search.</summary>
    public async Task ErasedAsync(TenantId tenant, ActorId person)
    {
        await changes.TouchAsync(person);
        await InTurnAsync(tenant, async tables =>
        {
            ListSql.Change(node.Checkpoints, tenant, sql => tables.People.Owners.Forget(sql, [person]));
            if (tables.Round is null)
                tables.Clear();
            else
                tables.Put([.. (await people.FindAsync(tenant, [person])).Values]);
        });
    }

    private Task<IndexedPeople> InTurnAsync(TenantId tenant, Func<PeopleTables, Task> work) =>
        _turns.RunAsync([tenant.Value], async () =>
        {
            for (var tries = 1; ; tries++)
                try
                {
                    var tables = Open(tenant);
                    await work(tables);
                    return tables.People;
                }
                // Another member has written meanwhile, or the tables were thrown away.
                catch (Exception fault) when (fault is CheckpointException or DbException or StorageException)
                {
                    _madeGeneration = -1;
                    if (tries == TriesMax)
                        throw new StorageException(fault);
                }
        });

    private PeopleTables Open(TenantId tenant)
    {
        var (ring, generation) = (node.PersonKeys.Ring, node.Checkpoints.Generation);
        if (_madeGeneration != generation)
            PeopleTables.Make(node.Checkpoints);
        _madeGeneration = generation;
        if (WithNewestKey() is { Round: not null } tables)
            return tables;
        ring.Refresh();
        return WithNewestKey();

        PeopleTables WithNewestKey() => new PeopleTables(
            node.Checkpoints, tenant, ring.With(tenant, ring.NewestOf(tenant), key => new PeopleKeys(key)),
            OwnerKey.Of(node, tenant)).Open();
    }

    private async Task FollowAsync(TenantId tenant, PeopleTables tables)
    {
        var (round, hasNews) = await changes.StateAsync(tenant);
        if (tables.Round is null || tables.Round > round)
            tables.Clear();
        if (hasNews)
        {
            await changes.CountAsync(tenant);
            (round, _) = await changes.StateAsync(tenant);
        }
        if (tables.Round == round)
            return;
        foreach (var some in (await changes.AfterAsync(tenant, tables.Round!.Value)).Chunk(PeopleMax))
        {
            tables.Put([.. (await people.FindAsync(tenant, some)).Values]);
            foreach (var few in some.Chunk(RowOwners.UnlinkedMax))
                await LinkAgainAsync(tenant, tables, few);
        }
        tables.Reach(round);
    }

    /// <summary>Writes only rows that change: a common write shows that rows have one owner.</summary>
    private async Task LinkAgainAsync(TenantId tenant, PeopleTables tables, ActorId[] changed)
    {
        var index = tables.People;
        List<LinkedRow> rows =
            [.. index.RowsOf(Tables.Loans, new(), changed), .. index.RowsOf(Tables.Declined, new(), changed)];
        if (rows is [])
            return;
        var borrowers = await subjects.FindAsync(tenant, rows.Select(row => row.UserDid).ToHashSet());
        // The upgrade from release 1.0.0 clears what was noted.
        foreach (var row in rows.Where(row => !borrowers.ContainsKey(row.UserDid)))
            borrowers[row.UserDid] = index.Owners.Open(row);
        tables.Link(rows, borrowers);
    }

    private async Task LinkAsync(TenantId tenant, PeopleTables tables)
    {
        await FollowAsync(tenant, tables);
        while (tables.People.Lists.Read(RowOwners.Unlinked) is { Count: > 0 } rows)
        {
            tables.Link(rows, await names.OwnersAsync(tenant, rows.Select(row => row.UserDid).ToHashSet()));
            if (rows.Count < RowOwners.UnlinkedMax)
                return;
        }
    }

    private const int TriesMax = 3;

    // Their terms are sorted in memory: about 2 kB for a person.
    private const int PeopleMax = 10_000;
}
