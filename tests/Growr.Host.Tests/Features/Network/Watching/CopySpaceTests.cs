using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Operating.NearLimitTests;

namespace Growr.Host.Tests.Features.Network.Watching;

/// <summary>What a node copies of others is limited, and its operator hears of it in time.</summary>
[Slow]
public sealed class CopySpaceTests(WatchingTests.Pair pair) : IClassFixture<WatchingTests.Pair>
{
    [Fact]
    public async Task A_lender_has_new_room_each_year_until_its_untrusted_node_has_used_up_its_own()
    {
        var lender = new ScriptedLender("Hill").Offers("p", "Hens");
        var gate = pair.Reader.Gate;
        pair.Peer.Show(lender);
        await gate.VisitAsync(pair.Peer.Did);
        var known = (await gate.Get<KnownOrganizations>().FindAsync(lender.Did))!;
        var owner = await pair.Reader.OperatorAsync();
        const long tenth = CopySpace.OrganizationBytesMax / 10 + 1;

        await In(2026).CountAsync(known.Manifest, 7 * tenth);
        Assert.Empty(await NearAsync(owner));
        await In(2026).CountAsync(known.Manifest, tenth);
        Assert.Equal(["LENDER_COPIES"], await NearAsync(owner));
        Assert.True(await In(2026).HasRoomAsync(known));

        await In(2026).CountAsync(known.Manifest, 2 * tenth);
        Assert.Equal((false, true), (await In(2026).HasRoomAsync(known), await In(2027).HasRoomAsync(known)));

        await In(2027).CountAsync(known.Manifest, 10 * tenth);
        Assert.False(await In(2028).HasRoomAsync(known));
        Assert.Equal(["LENDER_COPIES"], await NearAsync(owner));

        CopySpace In(int year) => new(gate.Get<AccountsStore>(), new DemoClock(new(year, 6, 1, 9, 0, 0, default)));
    }

    [Fact]
    public async Task A_nearly_full_mirror_is_in_the_list_of_work_of_its_operator()
    {
        await using var mirror = await new TestNode(new DemoClock(new(2026, 1, 12, 9, 0, 0, default)))
            .StartAsync(TestNetwork.Usual with { IsMirror = true, MirrorBytesMax = 10_000 });
        var space = mirror.Gate.Get<MirrorSpace>();
        var owner = await mirror.OperatorAsync();

        Assert.True(await space.TryReserveAsync("did:key:zHill", new(new byte[32]), 7_999));
        Assert.Empty(await NearAsync(owner));
        Assert.True(await space.TryReserveAsync("did:key:zHill", new(new byte[32]), 8_000));

        Assert.Equal(["MIRROR_SPACE"], await NearAsync(owner));
        (await PageClient.Of(owner).GetAsync("node")).Says("The mirror has used 80 % of its space");
    }
}
