using System.Collections.Immutable;
using System.Security.Cryptography;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Record;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Credentials;

/// <summary>
/// Notes the borrowers whose loans came without a name: imported ones, and those of earlier releases. Check 16 then
/// finds them by the identity credentials in their records, or else by the names of their accounts.
/// </summary>
internal sealed class EarlierIdentities(
    GrowrNode node, Identities identities, IdentityNotes notes, UserAccounts users, ApplicantLocks applicants)
    : Job<TenantId>("identities")
{
    public override int KeysAtOnceMax => 1;

    public override TimeSpan FindEvery => TimeSpan.FromHours(6);

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(node.Organizations.Select(one => one.Id));

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        foreach (var person in await identities.NamelessAsync(tenant))
        {
            // An erasure takes the same turn, so nothing is noted after it.
            using var held = await applicants.AcquireAsync([person.Value], stop);
            await NoteAsync(tenant, person);
        }
        return Next.Done;
    }

    private async Task NoteAsync(TenantId tenant, ActorId person)
    {
        var id = WalletGateway.IdOf(tenant, person);
        if (await node.Wallets.Find(id) is not { IsErased: false } record
            || await users.FindAsync(person) is not { } user)
            return;
        var hashes = await notes.HashesAsync(tenant, project: default, answer: null, await KeptAsync(id, record));
        if (!new IdentityMarks(hashes).AreIdentifying)
            hashes.Add(identities.HashOf(tenant, KycIdentity.OfAccount(user.Name)));
        await identities.NoteAsync(person, hashes);
    }

    private async Task<ImmutableArray<HeldCredential>> KeptAsync(EntityId id, CreditRecordView record)
    {
        try
        {
            using var opened = record.Credentials.IsEmpty ? null : await node.Wallets.OpenAsync(id, record);
            return opened?.Credentials ?? [];
        }
        catch (CryptographicException)
        {
            // A restore can lose the key of a record. The account's name is then all that is known.
            return [];
        }
    }
}
