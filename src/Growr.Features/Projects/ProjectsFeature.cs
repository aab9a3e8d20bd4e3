using Growr.Node.Hosting;

namespace Growr.Features.Projects;

/// <summary>Lending projects and their offers.</summary>
internal sealed class ProjectsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<FundingAddresses>().Add(TermsProposal.Kind)
        .Events(Fate.GoesBack, EntityKinds.Projects);
}
