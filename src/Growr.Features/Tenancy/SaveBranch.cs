using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// Adds, renames or closes a branch. The first one is the head office, with the number 0, and has everything that was
/// given to no other. A branch limits nobody's rights.
/// </summary>
/// <param name="Name">Its name, 1 to 60 characters.</param>
/// <param name="Number">The branch to change; by default a new one.</param>
/// <param name="IsClosed">True if nobody can be given to it. It must be empty.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record SaveBranch(string Name, int? Number = null, bool IsClosed = false)
    : Command<OrganizationView>
{
    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        call.NeedsLender();
        if (this is { IsClosed: true, Number: > OfficeLists.HeadOffice and var number }
            && await call.Get<Branches>().HasPeopleAsync(call.OwnTenant, number))
            throw RefusedError.Invalid("isClosed", "First give the members and staff of this branch to another one.");
        var change = new OrganizationChange.SaveBranch(new(Name.Trim(), Number, IsClosed)) { Command = call.Command };
        return await call.ShownAsync(call.Change(call.Tenant, change));
    }
}
