using System.Collections.Immutable;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Identity.Record;

/// <summary>
/// What changes who can open a record: its key is rotated, it leaves the node's custody or comes into it, or it is erased. The record itself
/// decides which of two moves at the same time comes first, the other is refused with CONFLICT, and it names the keys that nothing needs any
/// more. Only these are destroyed, so no move can take away what another has just sealed; a cut before that is made good by the next move.
/// </summary>
public sealed class WalletMoves(WalletGateway wallets, HolderGateway holders, IPersonKeys keys)
{
    /// <summary>Seals everything anew under a new key of the person and destroys the old one.</summary>
    public async Task<CommandReply> RotateKeyAsync(EntityId id, CommandId command, ActorId by)
    {
        if (await wallets.Find(id) is not { } record) return NotKept(command);
        if (record.Moves.Contains(command)) return await FinishAsync(id, new Replies.Done(command, record.Version));
        if (record.Holder is null) return NotKept(command);
        using var opened = wallets.RecordOf(id, record);
        return opened is null ? Overtaken(command) : await ReplaceAsync(id, command, by, record, record.Did, opened.Seed, opened.Credentials);
    }

    /// <summary>
    /// Gives the holder another key and destroys the old one. Credentials come anew for it from issuers who can be asked at once; ILLEGAL_STATE names those of others,
    /// which nobody could show any more, unless they are given up.
    /// </summary>
    /// <param name="id">The record.</param>
    /// <param name="command">Same for a retry.</param>
    /// <param name="by">Who acts.</param>
    /// <param name="givesUp">Whether credentials of others may go.</param>
    /// <param name="canIssue">Whether the issuer of a credential can be asked.</param>
    /// <param name="issue">Gives a credential for the new key; null when it stands no more.</param>
    public async Task<CommandReply> RotateHolderAsync(EntityId id, CommandId command, ActorId by, bool givesUp, Func<HeldCredential, bool> canIssue, Func<HeldCredential, VerificationKey, Task<HeldCredential?>> issue)
    {
        if (await wallets.Find(id) is not { } record) return NotKept(command);
        if (record.Moves.Contains(command)) return await FinishAsync(id, new Replies.Done(command, record.Version));
        if (record.Holder is null) return NotKept(command);
        using var opened = wallets.RecordOf(id, record);
        if (opened is null) return Overtaken(command);
        if (!givesUp && LossOf(opened, canIssue) is { } loss) return new Replies.Refused(command, loss);
        var seed = RandomNumberGenerator.GetBytes(KeyPair.SeedBytes);
        try
        {
            using var holder = KeyPair.FromSeed(seed);
            var credentials = ImmutableArray.CreateBuilder<HeldCredential>();
            foreach (var held in opened.Credentials.Where(canIssue))
                if (await issue(held, VerificationKey.Of(holder.PublicKey)) is { } next) credentials.Add(next);
            return await ReplaceAsync(id, command, by, record, WalletFile.DidOf(seed), seed, credentials.ToImmutable());
        }
        finally { CryptographicOperations.ZeroMemory(seed); }
    }

    /// <summary>Names the credentials that cannot follow to another key; null if all can.</summary>
    public static Refusal? LossOf(OpenRecord opened, Func<HeldCredential, bool> canIssue) =>
        opened.Credentials.RemoveAll(held => canIssue(held)) is { IsEmpty: false } lost
            ? Decision.Refuse(Codes.IllegalState,
                "Credentials of other issuers do not work with a new key. Confirm that you give them up.",
                [.. lost.Select(held => $"{held.Category} by {held.Content.Issuer}")])
            : null;

    /// <summary>Ends custody in favour of the wallet that has a complete copy. A repeat does no harm.</summary>
    /// <param name="id">The record.</param>
    /// <param name="command">Same for a retry.</param>
    /// <param name="by">Who acts.</param>
    /// <param name="did">The wallet that the caller means; null for the one with the last copy.</param>
    public async Task<CommandReply> LeaveToCopyAsync(EntityId id, CommandId command, ActorId by, string? did)
    {
        if (await wallets.Find(id) is not { IsErased: false } record) return NotKept(command);
        if (record.Moves.Contains(command) || (record.Custodian == Custodian.Self && (did ?? record.Did) == record.Did))
            return await FinishAsync(id, new Replies.Done(command, record.Version));
        if (record.Copy is not { } copy)
            return Refused(command, Codes.IllegalState, "Copy your record to your wallet first.");
        return copy.IsComplete && (did ?? copy.Did) == copy.Did
            ? await EndCustodyAsync(id, command, by, record, copy.Did)
            : Refused(command, Codes.Conflict, "Your record has changed since it was copied. Move it again.");
    }

    /// <summary>
    /// Forgets the wallet of a record as it was read. A record that was in the wallet comes back empty, with a new key.
    /// The person's names stay, and so do the claims on old keys, because both lead to the loans.
    /// </summary>
    public async Task<CommandReply> ResetAsync(EntityId id, CommandId command, ActorId by, CreditRecordView record)
    {
        using var opened = wallets.RecordOf(id, record);
        if (opened is null && record.Custodian == Custodian.Custodial) return Overtaken(command);
        var seed = opened is null ? RandomNumberGenerator.GetBytes(KeyPair.SeedBytes) : opened.Seed.ToArray();
        try
        {
            return await ReplaceAsync(
                id, command, by, record, WalletFile.DidOf(seed), seed, opened?.Credentials ?? [], releasesWallet: true);
        }
        finally { CryptographicOperations.ZeroMemory(seed); }
    }

    /// <summary>Leaves credentials to a wallet of the person's own from the beginning. DUPLICATE when the record keeps some, or another wallet has them; HOLDER_MISMATCH when the key is somebody else's.</summary>
    /// <param name="id">The record.</param>
    /// <param name="command">Same for a retry.</param>
    /// <param name="by">Who acts.</param>
    /// <param name="did">The wallet's did:key, which was proven.</param>
    public async Task<CommandReply> LeaveToWalletAsync(EntityId id, CommandId command, ActorId by, string did)
    {
        if (await wallets.Find(id) is not { IsErased: false } record)
            return Refused(command, Codes.NotFound, "You have no credit record here.");
        if (record.Custodian == Custodian.Self && record.Did == did) return await FinishAsync(id, new Replies.Done(command, record.Version));
        if (record.Custodian == Custodian.Self || !record.Credentials.IsEmpty)
            return Refused(command, Codes.Duplicate, "You already have credentials here. Take them with you instead "
                + "(exportWallet, leaveCustody).");
        if (await holders.ClaimAsync(id, by, did) is { } taken) return new Replies.Refused(command, taken);
        return await EndCustodyAsync(id, command, by, record, did);
    }

    /// <summary>The whole wallet as a file that its owner's passphrase opens; or why there is none: ILLEGAL_STATE when the node does not keep it.</summary>
    public async Task<(string? File, Refusal? Refusal)> ExportAsync(EntityId id, string passphrase)
    {
        using var opened = await wallets.OpenAsync(id);
        if (opened is null)
            return (null, new Refusal(Codes.IllegalState, "Your credentials are in your own wallet, so the node "
                + "cannot export them."));
        // Whoever gets hold of the file cannot show it here as his own.
        return await holders.ClaimAsync(id, PersonOf(id), DidKey.Format(VerificationKey.Of(opened.Holder.PublicKey))) is { } taken ? (null, taken) : (WalletFile.Write(opened, passphrase), null);
    }

    /// <summary>
    /// Ends custody: whoever shows an exported file that opens and holds the key and every credential has them; the node then destroys its
    /// own. VALIDATION when the file does not open, CONFLICT when it lacks something.
    /// </summary>
    public async Task<CommandReply> LeaveAsync(EntityId id, CommandId command, ActorId by, string file, string passphrase)
    {
        if (await wallets.Find(id) is not { IsErased: false } record)
            return Refused(command, Codes.NotFound, "You have no credit record here.");
        if (record.Moves.Contains(command)) return await FinishAsync(id, new Replies.Done(command, record.Version));
        if (!WalletFile.TryRead(file, passphrase, out var seed, out var credentials)) return NotOpened(command);
        var did = WalletFile.DidOf(seed);
        CryptographicOperations.ZeroMemory(seed);
        if (did != record.Did || record.Credentials.Any(one => credentials.All(held => held.Id != one.Id)))
            return Refused(command, Codes.Conflict, "This file is older than your record. Export it again, then "
                + "repeat this step.");
        if (record.Custodian == Custodian.Self) return await FinishAsync(id, new Replies.Done(command, record.Version));
        return await EndCustodyAsync(id, command, by, record, did);
    }

    /// <summary>
    /// Takes a wallet's file into custody: the holder's key and every credential. ILLEGAL_STATE when the record already keeps credentials of
    /// another key, which would be lost; VALIDATION when the file does not open; HOLDER_MISMATCH when the key is somebody else's.
    /// </summary>
    public async Task<CommandReply> ImportAsync(EntityId id, CommandId command, ActorId by, string file, string passphrase)
    {
        if (await wallets.Find(id) is not { IsErased: false } record)
            return Refused(command, Codes.NotFound, "You have no credit record here.");
        if (record.Moves.Contains(command)) return await FinishAsync(id, new Replies.Done(command, record.Version));
        if (!WalletFile.TryRead(file, passphrase, out var seed, out var imported)) return NotOpened(command);
        try
        {
            var did = WalletFile.DidOf(seed);
            using var opened = record.Custodian == Custodian.Custodial ? wallets.RecordOf(id, record) : null;
            if (opened is null && record.Custodian == Custodian.Custodial) return Overtaken(command);
            if (opened is { Credentials.IsEmpty: false } && did != record.Did)
                return Refused(command, Codes.IllegalState, "This record has credentials for another key. Export or "
                    + "delete them first.");
            var all = opened is null ? imported : [.. opened.Credentials.Concat(imported).DistinctBy(held => held.Id)];
            if (did == record.Did && opened is not null && all.Length == opened.Credentials.Length) return new Replies.Done(command, record.Version);
            if (await holders.ClaimAsync(id, by, did) is { } taken) return new Replies.Refused(command, taken);
            return await ReplaceAsync(id, command, by, record, did, seed, all);
        }
        finally { CryptographicOperations.ZeroMemory(seed); }
    }

    /// <summary>Erases a record: its keys are destroyed, and with them whatever was ever stored in it, in every copy. A repeat does no harm.</summary>
    public async Task<CommandReply> EraseAsync(EntityId id, CommandId command, ActorId by)
    {
        var reply = await wallets.Find(id) is { IsErased: true } record ? new Replies.Done(command, record.Version) : await wallets.Send(new CreditRecordCommands.EraseRecord(id, command, by));
        if (reply is Replies.Refused) return reply;
        // A repeat that comes late is answered from memory, and finds the next record: that keeps its keys.
        foreach (var did in await wallets.Find(id) is { IsErased: true } erased ? erased.FormerHolders : [])
            if (await holders.ReleaseAsync(id, by, did) is Replies.Refused late) return late with { CommandId = command };
        return await FinishAsync(id, reply);
    }

    /// <summary>Repeats a move that a restore has lost. It changes nothing if the record opens as it is.</summary>
    public async Task<CommandReply> RepeatAsync(EntityId id, CommandId command, CreditRecordEvents.ContentReplaced move)
    {
        if (await wallets.Find(id) is not { IsErased: false } record) return new Replies.Done(command, 0);
        using var key = keys.Find(id.Tenant, PersonOf(id), (record.Names ?? record.Holder)!.KeyId);
        if (key is not null) return await FinishAsync(id, new Replies.Done(command, record.Version));
        var isSameHolder = move.Did == record.Did;
        if (!isSameHolder && await holders.ClaimAsync(id, ActorId.System, move.Did) is { } taken)
            return new Replies.Refused(command, taken);
        // The restored issuers do not know newer credentials. Those of a new holder replace the old ones, and stay.
        var kept = move.Credentials.RemoveAll(one => isSameHolder && record.Credentials.All(old => old.Id != one.Id));
        var replace = new CreditRecordCommands.ReplaceContent(
            id, command, ActorId.System, move.Did, move.Custodian, move.Holder, kept, record.Version);
        return await FinishAsync(id, await wallets.Send(replace with { Names = move.Names }));
    }

    // The person's names stay, under a key that protects nothing else.
    private Task<CommandReply> EndCustodyAsync(
        EntityId id, CommandId command, ActorId by, CreditRecordView record, string did) =>
        SealAsync(id, command, record, (key, names) => wallets.Send(
            new CreditRecordCommands.ReplaceContent(id, command, by, did, Custodian.Self, null, [], record.Version)
            {
                Names = OpenRecord.SealNames(id, key, names),
            }));

    private Task<CommandReply> ReplaceAsync(
        EntityId id, CommandId command, ActorId by, CreditRecordView record, string did, ReadOnlySpan<byte> seed,
        ImmutableArray<HeldCredential> credentials, bool releasesWallet = false)
    {
        var owned = seed.ToArray();
        return SealAsync(id, command, record, (key, names) =>
        {
            var holder = OpenRecord.SealHolder(id, key, owned);
            CryptographicOperations.ZeroMemory(owned);
            return wallets.Send(new CreditRecordCommands.ReplaceContent(id, command, by, did, Custodian.Custodial, holder, [.. credentials.Select(held => OpenRecord.Seal(id, key, held))], record.Version)
            {
                Names = OpenRecord.SealNames(id, key, names),
                ReleasesWallet = releasesWallet,
            });
        });
    }

    /// <summary>Replaces what a record holds by what is sealed with a key made for it; a key that came to nothing is destroyed at once.</summary>
    private async Task<CommandReply> SealAsync(EntityId id, CommandId command, CreditRecordView record, Func<PersonKey, PersonNames, Task<CommandReply>> replace)
    {
        using var names = wallets.NamesOf(id, record);
        if (names is null) return Overtaken(command);
        using var key = keys.Add(id.Tenant, PersonOf(id));
        var reply = await replace(key, names);
        if (reply is not Replies.Refused) return await FinishAsync(id, reply);
        if (WalletGateway.IsRefused(reply)) keys.Destroy(id.Tenant, PersonOf(id), key.Id);
        return reply;
    }

    /// <summary>Destroys what the record says nothing needs any more; also what a cut has left of an earlier move.</summary>
    private async Task<CommandReply> FinishAsync(EntityId id, CommandReply reply)
    {
        if (await wallets.Find(id) is not { KeysToDestroy: { IsEmpty: false } gone } record) return reply;
        foreach (var keyId in gone) keys.Destroy(id.Tenant, PersonOf(id), keyId);
        await wallets.Send(new CreditRecordCommands.NoteKeysDestroyed(id, new CommandId($"destroyed:{record.Version}"), ActorId.System, gone));
        return reply;
    }

    private static ActorId PersonOf(EntityId id) => new(id.Key);

    private static Replies.Refused Refused(CommandId command, string code, string message) => new(command, new Refusal(code, message));

    private static Replies.Refused NotKept(CommandId command) =>
        Refused(command, Codes.IllegalState, "The node does not keep a wallet for you.");

    private static Replies.Refused NotOpened(CommandId command) =>
        Refused(command, Codes.Validation, "This file cannot be opened with this passphrase. Check both.");

    private static Replies.Refused Overtaken(CommandId command) =>
        Refused(command, Codes.Conflict, "Your record was moved by another request meanwhile. Look at it, then try "
            + "again.");
}
