using Growr.Actors.Tenancy;

namespace Growr.Web.Portals.Settings;

/// <summary>A page of an organization's settings.</summary>
public abstract class AdminPage : PortalPage
{
    internal sealed override void Admit() => Visit.Require(Act.ManageOrganization);
}
