using System.Globalization;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Nat;

/// <summary>Peers behind NATs of every kind, in network namespaces; see <see cref="NatLab"/>.</summary>
[Requires(Need.Root)]
public sealed class NatMatrixTests(NatMatrix matrix) : IClassFixture<NatMatrix>
{
    public static IEnumerable<TheoryDataRow<NatKind, NatKind, bool, bool>> Direct =>
        NatCase.Direct.Select(@case => new TheoryDataRow<NatKind, NatKind, bool, bool>(@case.Dialler, @case.Server, @case.IsDiallerOurs, @case.IsServerOurs));

    public static IEnumerable<TheoryDataRow<bool, bool, NatRelay>> Relayed =>
        NatCase.Relayed.Select(@case => new TheoryDataRow<bool, bool, NatRelay>(@case.IsDiallerOurs, @case.IsServerOurs, @case.Relay));

    public static IEnumerable<TheoryDataRow<bool, bool, NatRelay>> Both =>
        NatCase.Both.Select(@case => new TheoryDataRow<bool, bool, NatRelay>(@case.IsDiallerOurs, @case.IsServerOurs, @case.Relay));

    [Theory]
    [MemberData(nameof(Direct))]
    public async Task Peers_meet_directly_if_only_one_NAT_is_random(NatKind dialler, NatKind server, bool isDiallerOurs, bool isServerOurs)
    {
        var @case = new NatCase(dialler, server, isDiallerOurs, isServerOurs, NatRelay.None);
        var (outcome, attempts) = await matrix.OutcomeOf(@case);
        Assert.Equal(matrix.ServerOf(@case), outcome.Via);
        Tell(@case, outcome, attempts == 1 ? "direct" : $"direct at attempt {attempts}");
    }

    [Theory]
    [MemberData(nameof(Relayed))]
    public async Task Peers_behind_two_random_NATs_meet_at_a_relay_or_not_at_all(bool isDiallerOurs, bool isServerOurs, NatRelay relay)
    {
        var @case = new NatCase(NatKind.Random, NatKind.Random, isDiallerOurs, isServerOurs, relay);
        if (relay == NatRelay.None)
        {
            var failure = await Assert.ThrowsAnyAsync<Exception>(() => matrix.OutcomeOf(@case));
            InteropCase.Tell($"NAT {@case}: not at all, {failure.Message}");
            return;
        }
        var (outcome, _) = await matrix.OutcomeOf(@case);
        Assert.Equal(NatMatrix.RelayOf(@case), outcome.Via);
        Tell(@case, outcome, "relayed");
    }

    [Theory]
    [MemberData(nameof(Both))]
    public async Task Peers_that_name_a_relay_and_can_meet_directly_do_so_in_the_end(bool isDiallerOurs, bool isServerOurs, NatRelay relay)
    {
        var @case = new NatCase(NatKind.Consistent, NatKind.Consistent, isDiallerOurs, isServerOurs, relay);
        var (outcome, _) = await matrix.OutcomeOf(@case);
        Assert.Equal(matrix.ServerOf(@case), outcome.Via);
        Tell(@case, outcome, outcome.First == outcome.Via ? "direct" : "relayed, then direct");
    }

    private static void Tell(NatCase @case, NatOutcome outcome, string way) =>
        InteropCase.Tell(string.Create(CultureInfo.InvariantCulture, $"NAT {@case}: {way} after {outcome.Time.TotalSeconds:0.00} s"));
}
