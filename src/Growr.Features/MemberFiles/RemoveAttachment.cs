using Growr.Actors.Tenancy;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.MemberFiles;

/// <summary>Deletes an attachment of a member's file for good. For admins. False if there is none.</summary>
/// <param name="UserId">ID of the member's account.</param>
/// <param name="AttachmentId">ID of the attachment.</param>
[Needs(Act.ManageUsers), Essential, OnRepeat(Repeat.KeptAnswer)]
internal sealed record RemoveAttachment(ActorId UserId, string AttachmentId) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        call.Needs(Scope.UsersOfOwnOrganization);
        var member = await call.MemberInReachAsync(UserId);
        var id = Input.Id(AttachmentId);
        var files = call.Get<FileStore>();
        return await files.InTurnAsync(UserId, async () =>
        {
            var file = await files.OpenAsync(FileRow.OwnId(UserId));
            if (file?.Attachments.FirstOrDefault(one => one.Shown.Id == id) is not { } found)
                return false;
            await files.WriteAsync(member, file with { Attachments = file.Attachments.Remove(found) },
                db => db.AtStoring(() => db.Attachments.Where(row => row.Id == id).ExecuteDeleteAsync()));
            return true;
        });
    }
}
