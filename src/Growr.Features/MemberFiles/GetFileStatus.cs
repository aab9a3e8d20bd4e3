using Growr.Actors.Tenancy;

namespace Growr.Features.MemberFiles;

/// <summary>Whether there is a file about a member. It opens nothing, so it needs no reason.</summary>
/// <param name="UserId">ID of the member's account.</param>
[Named("fileStatus"), Needs(Act.ReadMemberFiles)]
internal sealed record GetFileStatus(ActorId UserId) : Query<FileStatus>
{
    protected override async Task<FileStatus> RunAsync(Call call)
    {
        await call.MemberInReachAsync(UserId, orErased: true);
        return new(
            await call.Get<FileStore>().FindAsync(FileRow.OwnId(UserId)) is not null,
            call.Scope == Scope.AssignedBorrowers ? null : await call.Get<RetainedFiles>().UntilAsync(UserId));
    }
}

/// <summary>Which files there are about a member.</summary>
/// <param name="HasFile">Whether details or attachments were entered.</param>
/// <param name="RetainedUntil">The day on which what was retained at an erasure is destroyed; null if nothing is, and
/// for agents.</param>
internal sealed record FileStatus(bool HasFile, DateOnly? RetainedUntil);
