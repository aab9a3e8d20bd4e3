using Growr.Actors.Books;
using Growr.Actors.Projects;

namespace Growr.Features.Projects;

/// <summary>
/// Keeps each address that capital is sent to at one project of the whole node, so that money that arrives says whose it is. Sources with an address are
/// added one after the other; the books say which there are.
/// </summary>
internal sealed class FundingAddresses(GrowrNode node)
{
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Adds a source, unless another project has its address.</summary>
    /// <exception cref="RefusedError">DUPLICATE: one has.</exception>
    public async Task<T> AddAsync<T>(EntityId project, FundingSource source, Func<Task<T>> add)
    {
        if (string.IsNullOrWhiteSpace(source.FundingAddress)) return await add();
        await _turn.WaitAsync();
        try
        {
            await using var alone = node.Gossip is null
                ? null
                : await new PostgresDatabase(node.Settings.Database!).HoldBrieflyAsync(Locks.FundingAddresses);
            if (node.Gossip is { } cluster) await cluster.CatchUpAsync();
            if (await IsElsewhereAsync(project, source.FundingAddress))
                throw new RefusedError(new Refusal(Codes.Duplicate, "Another project already uses this address. Each "
                    + "project needs its own.") { Field = "source.fundingAddress" });
            var added = await add();
            // Whoever comes next, on any member, must find it in the books.
            await node.BooksOf(project.Tenant).CaughtUpAsync();
            return added;
        }
        finally { _turn.Release(); }
    }

    private async Task<bool> IsElsewhereAsync(EntityId project, string address)
    {
        foreach (var tenant in node.Organizations.Select(one => one.Id).Where(node.Has))
        {
            var books = node.BooksOf(tenant);
            await books.CaughtUpIfHereAsync();
            var having = books.Read("projects").Rows(BookKeys.AllProjects)
                .Where(row => row.Value["funding"]!.AsArray().Any(source => FundingSource.IsSameAddress((string?)source!["fundingAddress"], address)))
                .Select(row => (Key: new ProjectKey((string)row.Value["key"]!), IsClosed: (string?)row.Value["status"] == "CLOSED"))
                .Where(one => ProjectGateway.IdOf(tenant, one.Key) != project).ToList();
            foreach (var (key, isClosed) in having)
                // A draft that was given up never had an account, and nobody was told its address.
                if (!isClosed || await node.Funding.Find(tenant, key) is not null) return true;
        }
        return false;
    }
}
