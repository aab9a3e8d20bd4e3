using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.MemberFiles;

/// <summary>
/// Shows an admin or an auditor what is retained of an erased borrower. The audit log notes who looked, at whom, and
/// why. NOT_FOUND if nothing is retained.
/// </summary>
/// <param name="Reason">Why you look at it. The audit log notes it.</param>
/// <param name="UserId">ID of the borrower's account.</param>
/// <param name="Number">Instead of that: the borrower's ID number, or the number or key of one of their loans.</param>
[Needs(Act.ReadMemberFiles), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record ShowRetainedFile(ProfileReason Reason, ActorId? UserId = null, string? Number = null)
    : Command<RetainedFile>
{
    protected override async Task<RetainedFile> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        Input.Either(UserId, Number);
        var retained = call.Get<RetainedFiles>();
        return await (UserId is { } id
                ? retained.OpenAsync((await call.MemberInReachAsync(id, orErased: true)).Id)
                : retained.FindAsync(call.Tenant, Number!))
            ?? throw RefusedError.NotFound("Nothing is retained about this person.");
    }

    // This is a command only for the sake of the audit log.
    protected override Task<RetainedFile> RepeatAsync(Call call) => RunAsync(call);
}
