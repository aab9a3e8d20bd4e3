using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>Adds, renames or closes a purpose that applications can name.</summary>
/// <param name="Name">Its name, 1 to 60 characters.</param>
/// <param name="Number">The purpose to change; by default a new one.</param>
/// <param name="IsClosed">True if nothing new can be given to it.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record SavePurpose(string Name, int? Number = null, bool IsClosed = false)
    : Command<OrganizationView>
{
    protected override Task<OrganizationView> RunAsync(Call call)
    {
        call.NeedsLender();
        var change = new OrganizationChange.SavePurpose(new(Name.Trim(), Number, IsClosed)) { Command = call.Command };
        return call.ShownAsync(call.Change(call.Tenant, change));
    }
}
