using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.MemberFiles;

/// <summary>
/// Shows a member's file to an admin, an auditor, or the agent who visits the member. The audit log notes who looked,
/// and why.
/// </summary>
/// <param name="UserId">ID of the member's account.</param>
/// <param name="Reason">Why you look at the file. The audit log notes it.</param>
[Needs(Act.ReadMemberFiles), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record ShowMemberFile(ActorId UserId, ProfileReason Reason) : Command<MemberFile>
{
    protected override async Task<MemberFile> RunAsync(Call call)
    {
        await call.MemberInReachAsync(UserId);
        return MemberFile.Of(UserId, await call.Get<FileStore>().OpenAsync(FileRow.OwnId(UserId)));
    }

    // This is a command only for the sake of the audit log.
    protected override Task<MemberFile> RepeatAsync(Call call) => RunAsync(call);
}
