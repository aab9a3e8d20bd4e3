using Growr.Actors.Identity.Record;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Credentials;

/// <summary>
/// Notes the borrowers whose loans came without a name, in earlier releases. Check 16 then finds them.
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
        await identities.NoteAsync(person, await notes.OfRecordAsync(id, record, user.Name));
    }
}
