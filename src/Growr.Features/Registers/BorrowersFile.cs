using Growr.Actors.Books;

namespace Growr.Features.Registers;

/// <summary>The borrowers in an export. Loans name them by DIDs, which only this node can trace to people.</summary>
internal sealed class BorrowersFile(NameSearch names) : IExportedFile
{
    public string Name => "borrowers.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var owner in await names.OwnersAsync(tenant, books("loans", BookKeys.AllLoans, "userDid").ToHashSet()))
            yield return new { UserDid = owner.Key, UserId = owner.Value };
    }
}
