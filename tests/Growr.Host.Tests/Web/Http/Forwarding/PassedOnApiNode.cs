using System.Net;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;

namespace Growr.Host.Tests.Web.Http.Forwarding;

/// <summary>
/// The same node as two members of a cluster: each has a server of the API, and they share what they store. All
/// organizations live on the one that no client asks.
/// </summary>
public sealed class PassedOnApiNode : ApiNode
{
    private static readonly IPEndPoint Any = new(IPAddress.Loopback, 0);

    private ApiServer? _home;

    /// <summary>As the home knows it: asked for each request that was passed on.</summary>
    internal SetHomes HomesAtHome { get; } = new();

    internal ApiServer Home => _home!;

    private protected override async Task<ApiServer> StartApiAsync(GrowrNode node)
    {
        _home = await ApiServer.StartAsync(node, Any, new MemberHttp(HomesAtHome, Any));
        var homes = new SetHomes { Home = _home.MemberAddress };
        return await ApiServer.StartAsync(node, node.Settings.Http!, new MemberHttp(homes, Any));
    }

    public override async ValueTask DisposeAsync()
    {
        if (_home is not null)
            await _home.DisposeAsync();
        await base.DisposeAsync();
    }
}

/// <summary>Classes of tests that share one, which is started for them alone.</summary>
[CollectionDefinition]
public sealed class PassedOnNodes : ICollectionFixture<PassedOnApiNode>;
