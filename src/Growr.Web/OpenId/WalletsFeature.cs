using Growr.Node.Hosting;

namespace Growr.Web.OpenId;

/// <summary>The addresses that wallets elsewhere come to.</summary>
internal sealed class WalletsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Endpoint<OpenIdEndpoint>();
}
