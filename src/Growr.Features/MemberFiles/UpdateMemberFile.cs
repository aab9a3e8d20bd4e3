using Growr.Actors.Tenancy;

namespace Growr.Features.MemberFiles;

/// <summary>
/// Changes the details in a member's file. For admins, and the agent who visits the member. DUPLICATE if somebody else
/// has the ID number, and CONFLICT if the details have changed since you read them. Always true.
/// </summary>
/// <param name="UserId">ID of the member's account.</param>
/// <param name="Details">What you leave out stays, and null removes a detail.</param>
/// <param name="ExpectedVersion">The `version` that you have read; 0 for a new file.</param>
[Needs(Act.ManageUsers), OnRepeat(Repeat.KeptAnswer)]
internal sealed record UpdateMemberFile(ActorId UserId, FileDetails Details, int ExpectedVersion) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var member = await call.MemberToChangeAsync(UserId);
        var sent = Details.Checked(call.Organization.Country, await call.TodayAsync(), "details.");
        var files = call.Get<FileStore>();
        return await files.InTurnAsync(UserId, async () =>
        {
            var file = await files.OpenAsync(FileRow.OwnId(UserId)) ?? FileContent.Empty;
            var details = sent.Keeping(file.Details, GivenFields?["details"]);
            // A repeat after a crash finds its own change.
            if (file.Details == details)
                return true;
            if (file.Version != ExpectedVersion)
                throw FileStore.Changed;
            await files.WriteAsync(member, file with { Details = details, Version = file.Version + 1 });
            return true;
        });
    }
}
