using Growr.Node.Hosting;
using Growr.Web.Http;

namespace Growr.Web.Endpoints;

/// <summary>Addresses for files, for published documents, and for the calls of providers.</summary>
internal sealed class EndpointsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<OrganizationDownload>()
        .Endpoint<ExportEndpoint>().Endpoint<ImportEndpoint>().Endpoint<StatementEndpoint>()
        .Endpoint<IssuerEndpoint>().Endpoint<GiftEndpoint>().Endpoint<AttachmentEndpoint>()
        .Endpoint<RailEndpoint>().Endpoint<ReplyEndpoint>();
}
