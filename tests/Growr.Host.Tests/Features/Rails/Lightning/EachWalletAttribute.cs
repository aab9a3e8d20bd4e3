using System.Reflection;
using Growr.Actors.Common;
using Xunit.Sdk;
using Xunit.v3;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>
/// Gives a story the name of a profile in nwc-profiles.mjs, and then the other arguments. A deep run plays it with each
/// profile. Other runs take one, which differs from story to story and from seed to seed.
/// </summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class EachWalletAttribute(params string[] arguments) : DataAttribute
{
    public static IReadOnlyList<string> Profiles { get; } =
        ["nip47", "alby", "alby-cln", "alby-phoenixd", "lnbits", "electrum", "coinos", "primal"];

    public string[] Arguments => arguments;

    /// <summary>The profiles that those runs take instead, because the story is about them.</summary>
    public string[] Always { get; set; } = [];

    /// <summary>Leaves out the wallets for which no Lightning address is published.</summary>
    public bool NeedsGifts { get; set; }

    public static bool TakesGifts(string profile) => profile is not ("electrum" or "coinos" or "primal");

    public static bool ShowsProof(string? profile) => profile is not ("primal" or "coinos");

    public static bool ShowsPending(string? profile) => profile is not ("primal" or "lnbits" or "electrum");

    public override bool SupportsDiscoveryEnumeration() => true;

    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(
        MethodInfo testMethod, DisposalTracker disposalTracker)
    {
        var all = Profiles.Where(profile => !NeedsGifts || TakesGifts(profile)).ToArray();
        var turn = ShortHashes.Sha256(testMethod.Name + string.Concat(arguments))[0] + Depth.Seed;
        var few = Always is [] ? [all[turn % all.Length]] : Always;
        return new([.. Depth.Pick(few, few, all).Select(profile => new TheoryDataRow([profile, .. arguments]))]);
    }
}
