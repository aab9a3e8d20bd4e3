using Growr.Features.Accounts;
using Growr.Node.Hosting;

namespace Growr.Features.OpenId;

/// <summary>Credentials for and from wallets elsewhere.</summary>
internal sealed class OpenIdFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<IBorrowerData, OpenIdDesks>();
}
