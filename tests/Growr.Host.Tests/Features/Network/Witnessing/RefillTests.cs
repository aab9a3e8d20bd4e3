using Growr.Actors.Marketplace;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Network.Watching;

namespace Growr.Host.Tests.Features.Network.Witnessing;

public sealed class RefillTests : WitnessedNetwork
{
    [Fact]
    public async Task Mirrors_copy_what_they_lack_of_a_vanished_lender_from_each_other_and_sign_nothing()
    {
        await Witness.StartAsync(Waiting);
        Lender.Front.Lend(30);
        var signed = await Lender.Front.KeepAsync(Witness);
        var loans = signed.Books[1];
        Clock.Advance(TimeSpan.FromDays(1));

        // No mirror can dial the lender, and it does not call again.
        await Third.StartAsync(Trusting(Witness));
        await Third.Gate.VisitAsync(Lender.NodeDid);
        Assert.Equal(loans.LengthBlocks, (await HeadsAtAsync(Third))!.Lengths[loans.Key.ToId()]);
        Assert.Null(await Third.Gate.Get<Cosigning>().LastAsync(Lender.Did));

        await Witness.Node.Copies.DeleteAsync(loans.Key);
        await Witness.StopAsync();
        await Witness.StartAsync(Trusting(Third));
        await Witness.Gate.VisitAsync(Third.Did);
        await Witness.Gate.VisitAsync(Lender.NodeDid);
        Assert.Equal(loans.TreeHash, await ServedAsync(loans.Key));
        Assert.Equal([signed.Text], (await HeadsAtAsync(Witness))!.Cosignatures);
    }

    private NetworkSettings Trusting(TestNode mirror) =>
        Waiting with { Join = [mirror.Address], Trusted = [Lender.NodeDid, mirror.Did] };
}
