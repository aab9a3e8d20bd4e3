using System.Net;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Web.OpenId;

/// <summary>A node that others reach under a name, and that asks others on this machine.</summary>
public sealed class ReachedNode : ApiNode
{
    private readonly int _port = FreePort.Find();

    internal string Url => $"http://localhost:{_port}";

    /// <summary>The name of its first organization.</summary>
    internal string Issuer => $"did:web:localhost%3A{_port}:orgs:{Organization}";

    private protected override NodeSettings Changed(NodeSettings usual) => usual with { Http = new IPEndPoint(IPAddress.Loopback, _port), PublicUrl = Url, AsksLoopback = true };
}

/// <summary>Two nodes that know of each other what they publish.</summary>
public sealed class TwoNodes : IAsyncLifetime
{
    internal ReachedNode Issuer { get; } = new();
    internal ReachedNode Lender { get; } = new();

    public async ValueTask InitializeAsync()
    {
        await Issuer.InitializeAsync();
        await Lender.InitializeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await Lender.DisposeAsync();
        await Issuer.DisposeAsync();
    }
}
