using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Credentials;

/// <summary>
/// Credentials that were issued for a borrower's own wallet, which has yet to fetch them. They are encrypted like the
/// borrower's other texts, so erasing the record makes them unreadable.
/// </summary>
internal sealed class WaitingCredentials(GrowrNode node, AccountsStore store)
{
    /// <summary>Issues a credential and keeps it. A repeat keeps it once.</summary>
    public async Task<IssuedCredential> IssueAsync(EntityId record, IssueOrder order)
    {
        using var names = await node.Wallets.NamesAsync(record) ?? throw Borrowers.Erased;
        var outcome = await node.Issuing.IssueAsync(order);
        if (outcome is not IssueOutcome.Issued { Credential: var credential, Text: var text })
            throw new RefusedError(((IssueOutcome.Refused)outcome).Refusal);
        var row = new WaitingCredentialRow
        {
            Id = credential.Id,
            TenantId = record.Tenant.Value,
            UserId = record.Key,
            Box = PersonalText.Seal(names, PlaceOf(credential.Id), text),
            ExpiresAt = credential.ExpiresAt,
        };
        return await store.DoAsync(async db =>
        {
            if (!await RowsOf(db, record.Key).AnyAsync(kept => kept.Id == row.Id))
                db.Add(row);
            return credential;
        });
    }

    /// <summary>The caller's, in the order of their issue, without those that no longer count for the wallet.</summary>
    public async Task<IReadOnlyList<WaitingCredential>> ListAsync(Call call)
    {
        var (id, record) = await call.Get<Borrowers>().OwnAsync(call);
        var rows = await store.DoAsync(db => RowsOf(db, id.Key).AsNoTracking().ToListAsync());
        if (rows is [])
            return [];
        using var names = await node.Wallets.NamesAsync(id, record) ?? throw Borrowers.Erased;
        return
        [
            .. from issued in await call.StandingAsync(record.Did)
               join row in rows on issued.Id equals row.Id
               let text = PersonalText.Open(names, PlaceOf(row.Id), row.Box)
               where text is not null && call.Now < issued.ExpiresAt
               select new WaitingCredential(issued.Id, issued.Category, text),
        ];
    }

    public Task DeleteAsync(ActorId borrower, string id) =>
        store.DoAsync(db => RowsOf(db, borrower.Value).Where(row => row.Id == id).ExecuteDeleteAsync());

    public static IQueryable<WaitingCredentialRow> RowsOf(AccountsDb db, string user) =>
        db.Set<WaitingCredentialRow>().Where(row => row.UserId == user);

    private static string PlaceOf(string credential) => $"waiting credential|{credential}";
}

/// <summary>One credential that waits for its wallet.</summary>
internal sealed class WaitingCredentialRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string UserId { get; init; }
    public required string Box { get; init; }
    public required DateTimeOffset ExpiresAt { get; init; }
}
