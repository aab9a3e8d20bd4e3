using Growr.Actors.Tenancy;

namespace Growr.Web.Portals.Operating;

/// <summary>A page for the operators of the node.</summary>
public abstract class OperatorPage : PortalPage
{
    internal sealed override void Admit() => Visit.Require(Act.ManageNode);
}
