using Growr.Actors.Tenancy;

namespace Growr.Web.Portals.Investing.Staff;

/// <summary>A page for the admins of a fund.</summary>
public abstract class FundPage : PortalPage
{
    internal sealed override void Admit() => Visit.Require(Act.HandleIntents, Scope.OwnOrganization);
}
