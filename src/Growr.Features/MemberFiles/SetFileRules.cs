using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.MemberFiles;

/// <summary>
/// Turns members' files on or off, sets the years of retention in new agreements, and returns the rules in force. Under
/// STRICT, fewer years wait under `proposals` for a second admin. Signed agreements keep their years.
/// </summary>
/// <param name="Rules">The new rules.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record SetFileRules(FileRules Rules) : ApprovingCommand<FileRules>
{
    protected override async Task<FileRules> RunAsync(Call call)
    {
        call.NeedsLender();
        if (Rules.RetentionYears is < 0 or > FileRules.RetentionYearsMax)
            throw RefusedError.Invalid("rules.retentionYears", $"Give 0 to {FileRules.RetentionYearsMax} years.");
        await call.Get<Proposals>().SubmitAsync(call, RetentionProposal.Kind, "file rules", Rules);
        return call.Organization.FileRules!;
    }
}
