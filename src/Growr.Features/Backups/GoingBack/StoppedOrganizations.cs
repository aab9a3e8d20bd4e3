using Akka.Actor;
using Growr.Actors.Tenancy;
using Growr.Features.Operating;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Features.Backups.Archives;

/// <summary>What a process does to stop an organization that goes back, and to serve it again. Each can be repeated.
/// </summary>
internal sealed class StoppedOrganizations(GrowrNode node)
{
    private static readonly TimeSpan RequestsEndWithin = TimeSpan.FromMinutes(2);

    /// <summary>For its home. From then on it has no new events, and its books no new blocks.</summary>
    /// <returns>Its public books as they end.</returns>
    public async Task<List<ClosedBook>> CloseAsync(Organization organization, CancellationToken stop)
    {
        var tenant = organization.Id;
        // A request that takes longer has not been acknowledged, and the fence refuses its events.
        await node.Get<Gate>().Running.EndedAsync(tenant).WaitAsync(RequestsEndWithin, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        node.Tenancy.Departures.Fence(tenant);
        var books = node.BooksOf(tenant);
        await books.StatesAsync();
        books.OnlyRead();
        await EndEntitiesAsync(tenant);
        if (node.Homes is not null) await node.CatchUpBooksAsync(tenant);
        var lengths = books.Handles.Where(book => book.Kind.IsPublic)
            .Select(book => (book.Kind, Length: (long)book.Core.Head.LengthBlocks))
            .Concat(books.OutOfService.Where(book => book.Kind.IsPublic).Select(book => (book.Kind, Length: 0L)));
        return [.. lengths.Select(book => new ClosedBook(book.Kind.Name, book.Length, organization.BookEdition))];
    }

    public Task EndEntitiesAsync(TenantId tenant) => new EntityRouter(node.Actors).EndAsync(tenant, GrowrNode.Deadline);

    /// <summary>For every process: forgets what it knows, and does for one organization what a start does.</summary>
    public async Task ReopenAsync(Organization organization)
    {
        var tenant = organization.Id;
        await node.RefreshAsync();
        Forget(tenant);
        node.Guard.ForgetDamage(tenant, organization.GoingBack!);
        await node.ReopenBooksAsync(organization);
        var books = node.BooksOf(tenant);
        books.IsTakenIn = true;
        books.IsTakenOver = node.Homes is null;
        await node.Issuers.LearnAgainAsync(tenant);
        foreach (var step in node.Features.All<OpeningStep>()) await step.RunAsync(node);
        node.Tenancy.Departures.ForgetIfResumed(tenant);
        // The days since its backup are closed before anything new is dated.
        if (node.Homes?.IsHome(tenant) != false && !organization.IsSandbox && node.Dates.Closing is not null)
            node.Dates.FallBehind(tenant);
        node.Guard.Follow(organization);
        if (node.Homes is { } homes) homes.Reopen(tenant);
        else books.Write(node);
    }

    /// <summary>For its home, once it is served again.</summary>
    public async Task GoOnAsync(TenantId tenant, CancellationToken stop)
    {
        if (node.Homes is { } homes && await homes.FindAsync(tenant) is not null)
            throw new AskTimeoutException($"{tenant} has moved to another member.");
        if (!node.IsSandbox(tenant)) node.Dates.Closing?.Wake(tenant);
        node.Get<Scheduler>().FindWorkOf(new HashSet<TenantId> { tenant });
        await ProcessResumer.ResumeAsync(node.Actors, node.Folder.Journal, owner => owner == tenant, stop);
        await node.Get<RepeatedErasures>().RunAsync();
        await node.Get<RepeatedMoves>().RunAsync();
    }

    private void Forget(TenantId tenant)
    {
        AwakeEntities.In(node.Actors).ForgetEvents(tenant);
        node.Dates.Forget(tenant);
        node.Sandboxes.Forget(tenant);
        node.Holes.Forget();
        node.Tenancy.Quotas.Forget(tenant);
        foreach (var job in node.Services.GetServices<Job>()) job.ForgetAllOf(tenant);
        foreach (var step in node.Features.All<ForgettingStep>()) step.Run(node, tenant);
    }
}
