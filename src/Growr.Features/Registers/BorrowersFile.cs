using Growr.Actors.Books;

namespace Growr.Features.Registers;

/// <summary>The borrowers in an export. Loans name them by DIDs, which only this node can trace to people.</summary>
internal sealed class BorrowersFile(NameSearch names) : IExportedFile
{
    public string Name => "borrowers.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        using var seen = new Spool();
        foreach (var some in books("loans", BookKeys.AllLoans, "userDid").Where(seen.IsNew).Chunk(AtOnceMax))
            foreach (var owner in await names.OwnersAsync(tenant, some))
                yield return new { UserDid = owner.Key, UserId = owner.Value };
    }

    private const int AtOnceMax = 5_000;
}
