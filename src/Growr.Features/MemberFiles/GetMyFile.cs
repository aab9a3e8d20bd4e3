using Growr.Actors.Tenancy;

namespace Growr.Features.MemberFiles;

/// <summary>The file that your organization keeps about you. For borrowers.</summary>
[Named("myFile"), Needs(Act.ReadMemberFiles)]
internal sealed record GetMyFile : Query<MemberFile>
{
    protected override async Task<MemberFile> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        return MemberFile.Of(call.User, await call.Get<FileStore>().OpenAsync(FileRow.OwnId(call.User)));
    }
}
