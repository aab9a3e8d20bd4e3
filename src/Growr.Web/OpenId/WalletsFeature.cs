using Growr.Node.Hosting;
using Growr.Web.Http;

namespace Growr.Web.OpenId;

/// <summary>The addresses that wallets elsewhere come to.</summary>
internal sealed class WalletsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Endpoint<OpenIdEndpoint>();
}
