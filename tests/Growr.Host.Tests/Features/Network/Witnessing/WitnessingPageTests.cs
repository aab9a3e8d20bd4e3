using Growr.Host.Demo;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Network.Witnessing;

[Collection(typeof(InBrowser)), Requires(Need.Node)]
public sealed class WitnessingPageTests(Chromium chromium)
{
    [Fact]
    public async Task The_operator_sees_a_full_mirror_a_conflict_and_a_witness_that_was_not_found()
    {
        await using var lender = await TwoFacedLender.StartAsync(new DemoClock(new(2026, 1, 12, 9, 0, 0, default)));
        var settings = lender.Front.Seen with { IsMirror = true, MirrorBytesMax = 1 << 20, Witnesses = [lender.Did] };
        lender.Front.Lend(30, new string('x', 50_000));
        await using var node = await PortalNode.StartAsync(usual => usual.In(settings));
        await node.Api.Gate.VisitAsync(lender.NodeDid);
        lender.Front.CutBack();
        await node.Api.Gate.VisitAsync(lender.NodeDid);

        var inspector = new Inspector("Kofi");
        await using var visitor = await Visitor.ComeAsync(chromium, node, "en", inspector, hasScripts: true);
        await visitor.GoAsync("setup?for=host");
        await visitor.SendAsync("setup", $"setupCode={node.Api.SetupCode}", "name=Kofi", "email=kofi@node.example",
            $"secret={ApiClient.Password}", $"again={ApiClient.Password}");
        await visitor.GoAsync("node/network");

        var text = await visitor.TextAsync();
        Assert.Matches(@"two versions of a book\s+Hillside Credit", text);
        Assert.Contains("Some books are no longer copied.", text);
        Assert.Contains("This node was not found in the network yet.", text);
        inspector.Report("mirror");
    }
}
