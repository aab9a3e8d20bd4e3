using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Node.Hosting;

namespace Growr.Features.Origination;

/// <summary>Applications, with the credentials that they show.</summary>
internal sealed class OriginationFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Carried(carrying => carrying.NewKeys<LoanEvents.ApplicationReceived>("loan"))
        .Service<Applications>().Service<ILateFacts, LateFactsReader>().Service<IEntryGuard, LateTopUpGuard>();
}
