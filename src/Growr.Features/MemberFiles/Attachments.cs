using System.Security.Cryptography;
using System.Threading.RateLimiting;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.MemberFiles;

/// <summary>Takes and serves the scans and documents of members' files.</summary>
internal sealed class Attachments(GrowrNode node, AccountsStore store, FileStore files)
{
    public const int CountMax = 40;

    public static readonly FileUse Adding = new("addAttachment", Access.To(Act.ManageUsers)) { IsChange = true };
    public static readonly FileUse Reading = new("readAttachment", Access.To(Act.ReadMemberFiles));

    /// <summary>
    /// Adds a file, or returns the attachment that has it already. The caller has the organization's turn for files, so
    /// two uploads cannot both take the rest of the quota.
    /// </summary>
    /// <exception cref="RefusedError">Nothing of the file is kept.</exception>
    public async Task<Attachment> AddAsync(Call call, ActorId memberId, AttachmentKind kind, SentFile sent)
    {
        var member = await call.MemberToChangeAsync(memberId);
        using var turn = await TurnForAsync(sent.Bytes);
        var upload = await Upload.ReadAsync(sent);
        var hash = Convert.ToHexStringLower(SHA256.HashData(upload.Content));
        return await files.InTurnAsync(memberId, async () =>
        {
            var file = await files.OpenAsync(FileRow.OwnId(memberId)) ?? FileContent.Empty;
            if (file.Attachments.FirstOrDefault(one => one.Hash == hash && one.Shown.Kind == kind) is { } same)
                return same.Shown;
            await RequireRoomAsync(call.Organization, file, upload.Content.Length);
            var added = new StoredAttachment(
                new(Ids.NewRandom(), kind, upload.MediaType, upload.Content.Length, call.Now, call.User),
                RandomNumberGenerator.GetBytes(Envelope.KeyBytes), hash);
            var content = AttachmentRow.Encrypt(added.Key, upload.Content);
            await files.WriteAsync(member, file with { Attachments = file.Attachments.Add(added) }, db =>
                db.Attachments.Add(new()
                {
                    Id = added.Shown.Id,
                    TenantId = member.Tenant.Value,
                    FileId = FileRow.OwnId(memberId),
                    Bytes = upload.Content.Length,
                    Content = content,
                }));
            return added.Shown;
        });
    }

    /// <summary>An attachment of a member's own file, or for admins and auditors of a retained one.</summary>
    /// <returns>The caller disposes the content, and may take any time to read it.</returns>
    /// <exception cref="RefusedError">NOT_FOUND; VALIDATION if staff give no reason.</exception>
    public async Task<(Attachment Shown, Stream Content)> ReadAsync(
        Call call, ActorId memberId, string id, ProfileReason? reason)
    {
        await call.MemberInReachAsync(memberId, orErased: call.Scope == Scope.OwnOrganization);
        if (reason is null && call.Scope != Scope.Self)
            throw RefusedError.Invalid("reason", "Say why you open this file. The audit log notes it.");
        var file = await files.OpenAsync(FileRow.OwnId(memberId))
            ?? (call.Scope == Scope.OwnOrganization ? await files.OpenAsync(FileRow.RetainedId(memberId)) : null);
        var found = file?.Attachments.FirstOrDefault(one => one.Shown.Id == id)
            ?? throw RefusedError.NotFound("No such attachment.");
        using var turn = await TurnForAsync(found.Shown.Bytes);
        var content = await ContentAsync(found) ?? throw new RefusedError(
            Codes.IllegalState, "This attachment is damaged. Remove it and upload it again, and tell the operator.");
        var waiting = new ScratchFile();
        waiting.Append(content);
        return (found.Shown, waiting);
    }

    /// <summary>Null if it is missing or damaged.</summary>
    public async Task<byte[]?> ContentAsync(StoredAttachment attachment) =>
        (await store.DoAsync(async db => await db.Attachments.FindAsync(attachment.Shown.Id)))?.Decrypt(attachment.Key);

    /// <summary>A file is encrypted as a whole, so large ones take turns in memory. No turn waits for a client.
    /// </summary>
    private static async Task<RateLimitLease?> TurnForAsync(long bytes) =>
        bytes > SmallBytesMax ? await LargeFiles.AcquireAsync() : null;

    private async Task RequireRoomAsync(Organization organization, FileContent file, int bytes)
    {
        if (file.Attachments.Length >= CountMax)
            throw new RefusedError(
                Codes.LimitExceeded, $"A member's file can have {CountMax} attachments. Remove an old one first.");
        if (organization.Quota?.StoredBytes is { } quota
            && await node.Tenancy.Quotas.StoredBytesAsync(organization.Id) + bytes > quota)
            throw new RefusedError(node.Tenancy.Quotas.Refuse(organization.Id, Codes.LimitExceeded,
                "Your organization has no room for this file. Remove old attachments, or ask the operator of this node "
                + "for more storage."));
    }

    private const int SmallBytesMax = 256 * 1024;

    private static readonly ConcurrencyLimiter LargeFiles = new(new() { PermitLimit = 3, QueueLimit = int.MaxValue });
}
