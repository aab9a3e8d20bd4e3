using System.Data.Common;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;
using Growr.Node.Running;
using Growr.Node.Storage;

namespace Growr.Node.Lists;

/// <summary>Lists that show every event that was stored before they were opened.</summary>
public sealed class CurrentLists(CheckpointDatabase database, TenantId tenant, JournalFold fold)
    : ListReader(database, tenant)
{
    // Those who come at the same time in the morning would all do the same work.
    private static readonly ConditionalWeakTable<JournalFold, SemaphoreSlim> Turns = [];

    /// <summary>Also brings late loans to the figures of today. There is work only once for each date.</summary>
    /// <exception cref="AskTimeoutException">They cannot be written at the moment; ask again.</exception>
    public async Task<CurrentLists> AgedAsync()
    {
        var turn = Turns.GetValue(fold, _ => new(1));
        await turn.WaitAsync();
        try
        {
            while (Outdated() is [_, ..] rows)
                Age(rows,
                    fold.StatesOf(rows.ConvertAll(row => LendingGateway.IdOf(Tenant, row.Key))).Values.Cast<Loan>());
            return this;
        }
        catch (DbException fault)
        {
            throw new StorageException(fault);
        }
        finally
        {
            turn.Release();
        }
    }
}

public static class NodeLists
{
    /// <inheritdoc cref="ListReader.OpenAsync"/>
    public static Task<CurrentLists> ListsAsync(this GrowrNode node, TenantId tenant) =>
        ListReader.OpenAsync(node.Checkpoints, node.BooksOf(tenant), tenant);
}
