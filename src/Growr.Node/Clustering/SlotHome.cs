using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Clustering;

/// <summary>
/// The organizations of one slot, for as long as it stays on this member. One that somebody asks for is opened at once.
/// The others follow one at a time, so that a take-over of hundreds does not hold up those that work.
/// </summary>
/// <param name="node">This member.</param>
/// <param name="opened">Called after each organization.</param>
internal sealed class SlotHome(GrowrNode node, Action<TenantId> opened)
{
    private readonly Dictionary<TenantId, Task> _opening = [];
    private readonly Dictionary<TenantId, TenantBooks> _open = [];
    private readonly Lock _turn = new();
    private bool _isClosed;

    public bool IsOpen(TenantId tenant)
    {
        lock (_turn)
            return _open.ContainsKey(tenant);
    }

    /// <summary>Opens an organization, unless it is open.</summary>
    /// <exception cref="AskTimeoutException">It cannot be opened here now; ask again.</exception>
    public Task OpenAsync(TenantId tenant)
    {
        lock (_turn)
            return _opening.TryGetValue(tenant, out var opening) && !opening.IsFaulted
                ? opening
                : _opening[tenant] = Task.Run(() => OpenOnceAsync(tenant));
    }

    /// <summary>The next request opens an organization again.</summary>
    public void Forget(TenantId tenant)
    {
        lock (_turn)
        {
            _opening.Remove(tenant);
            if (_open.Remove(tenant, out var books))
                books.OnlyRead();
        }
    }

    /// <summary>The slot has left this member.</summary>
    public void Close()
    {
        lock (_turn)
        {
            _isClosed = true;
            foreach (var (tenant, books) in _open)
            {
                books.OnlyRead();
                node.Dates.CaughtUp(tenant);
            }
            _open.Clear();
        }
    }

    private async Task OpenOnceAsync(TenantId tenant)
    {
        try
        {
            var organization = node.Organizations.First(one => one.Id == tenant);
            var books = node.BooksOf(tenant);
            await books.Cores.KeepAllAsync(node.Settings.SleepAfter);
            await node.CatchUpBooksAsync(tenant);
            await node.OpenBooksAsync(tenant);
            var isBehind = !organization.IsSandbox && !node.Guard.HasStopped(tenant)
                && await node.Dates.IsDueAsync(organization) && await node.Dates.OfAsync(tenant) is not null;
            lock (_turn)
            {
                if (_isClosed)
                    throw new AskTimeoutException($"{tenant} has moved to another member.");
                if (books != node.BooksOf(tenant))
                    throw new AskTimeoutException($"{tenant} has got new books.");
                // Days that passed without a home are closed before anything new is dated.
                if (isBehind)
                    node.Dates.FallBehind(tenant);
                books.IsTakenOver = true;
                _open[tenant] = books.Write(node);
            }
            // Requests wait for the date, so it does not wait for the next search.
            if (!organization.IsSandbox)
                node.Dates.Closing?.Wake(tenant);
            opened(tenant);
        }
        catch (Exception fault) when (fault is not AskTimeoutException)
        {
            if (!node.Stopping.IsCancellationRequested)
                node.Settings.Log.LogError(fault, "Organization {Tenant} cannot be opened yet", tenant);
            throw new AskTimeoutException($"{tenant} cannot be opened at the moment.");
        }
    }
}
