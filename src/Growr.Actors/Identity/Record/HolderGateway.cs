using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Identity.Record;

/// <summary>Whose a holder's key is: each is one person's of an organization, and a person has that of her record and one of a wallet of her own.</summary>
public sealed class HolderGateway(IEntityRouter router, ITenantKeys tenantKeys, TimeSpan deadline)
{
    private readonly EntityGateway _gateway = new(router, deadline);

    /// <summary>
    /// Takes credentials of a proven holder as a person's: of her record, of her own wallet, or of a wallet that becomes hers by it.
    /// </summary>
    /// <param name="record">The person's.</param>
    /// <param name="by">Who acts.</param>
    /// <param name="holder">The key everything is bound to.</param>
    /// <param name="besideCredentials">Whether a wallet may become hers although her record holds credentials.</param>
    /// <param name="read">What the caller has read of the record already; read now unless told.</param>
    /// <param name="project">For which they are shown, if the record is to note it: <see cref="PersonNames.Seal"/>.</param>
    /// <returns>HOLDER_MISMATCH when she has another, or it is somebody else's; null when it is hers now.</returns>
    public async Task<Refusal?> BindAsync(EntityId record, ActorId by, VerificationKey holder, bool besideCredentials, CreditRecordView? read = null, SealedBox? project = null)
    {
        var did = DidKey.Format(holder);
        if ((read ?? await FindAsync(record)) is not { IsErased: false } kept)
            return new Refusal(Codes.NotFound, "This person has no credit record.");
        // Looked at before the key is claimed, so that few hold a key that will not be theirs.
        if (!kept.MayShow(did, besideCredentials)) return CreditRecord.OtherHolder;
        if (await ClaimAsync(record, by, did) is { } taken) return taken;
        var bound = await _gateway.Send(new CreditRecordCommands.BindWallet(record, New(), by, did, besideCredentials) { Project = project });
        // Erased meanwhile: who she comes back as must be able to claim her wallet's key.
        if (bound is Replies.Refused { Refusal.Code: Codes.NotFound }) await ReleaseAsync(record, by, did);
        return (bound as Replies.Refused)?.Refusal;
    }

    /// <summary>The same for who acts for her: the key must be hers already.</summary>
    public async Task<Refusal?> CheckAsync(EntityId record, ActorId by, VerificationKey holder)
    {
        var did = DidKey.Format(holder);
        return await FindAsync(record) is { IsErased: false } kept && kept.IsHers(did) ? await ClaimAsync(record, by, did) : CreditRecord.OtherHolder;
    }

    /// <summary>Makes a key this person's; HOLDER_MISMATCH when it is somebody else's, null when it is hers now.</summary>
    public async Task<Refusal?> ClaimAsync(EntityId record, ActorId by, string did) =>
        ((await _gateway.Send(new HolderCommands.ClaimHolder(IdOf(record.Tenant, did), New(), by, new ActorId(record.Key)))) as Replies.Refused)?.Refusal;

    public async Task<HolderOwner> OwnerAsync(TenantId tenant, string did) =>
        (await _gateway.Query<HolderOwner>(new GetHolderOwner(IdOf(tenant, did))))!;

    /// <summary>Lets a key of this person go.</summary>
    public Task<CommandReply> ReleaseAsync(EntityId record, ActorId by, string did) =>
        _gateway.Send(new HolderCommands.ReleaseHolder(IdOf(record.Tenant, did), New(), by, new ActorId(record.Key)));

    private Task<CreditRecordView?> FindAsync(EntityId record) => _gateway.Query<CreditRecordView>(new CreditRecordQueries.GetRecord(record));

    // Claiming and binding twice is doing it once, so a retry needs no id of its own.
    private static CommandId New() => new(Ids.NewRandom());

    private EntityId IdOf(TenantId tenant, string did) => EntityId.Of(tenant, EntityKinds.Holders,
        Convert.ToHexStringLower(HMACSHA256.HashData(tenantKeys.BlindingKey(tenant), Encoding.UTF8.GetBytes($"holder\0{did}"))));
}
