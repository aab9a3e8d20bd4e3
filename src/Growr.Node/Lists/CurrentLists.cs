using System.Data.Common;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Node.Running;

namespace Growr.Node.Lists;

/// <summary>Lists that show every event that was stored before they were opened.</summary>
public sealed class CurrentLists(GrowrNode node, TenantId tenant) : ListReader(node.Checkpoints, tenant)
{
    // Those who come at the same time in the morning would all do the same work.
    private static readonly ConditionalWeakTable<TenantBooks, SemaphoreSlim> Turns = [];

    /// <summary>Also brings late loans to the figures of today. There is work only once for each date.</summary>
    /// <exception cref="AskTimeoutException">They cannot be written at the moment; ask again.</exception>
    public async Task<CurrentLists> AgedAsync()
    {
        var turn = Turns.GetValue(node.BooksOf(Tenant), _ => new(1));
        await turn.WaitAsync();
        try
        {
            while (Outdated() is [_, ..] rows)
                Age(rows, offset =>
                    LoanReplay.At(node.Journal, rows.Select(row => LendingGateway.IdOf(Tenant, row.Key)), offset));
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
    /// <summary>Waits until the tables show everything that was stored before.</summary>
    /// <exception cref="AskTimeoutException">They cannot yet, or are written elsewhere now; ask again.</exception>
    public static async Task<CurrentLists> ListsAsync(this GrowrNode node, TenantId tenant)
    {
        await node.BooksOf(tenant).ListedAsync();
        return new(node, tenant);
    }
}
