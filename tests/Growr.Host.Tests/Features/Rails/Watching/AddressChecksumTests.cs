using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Features.Investing;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Watching;

/// <summary>A Rootstock address in one case has no checksum, so a wrong character would lose the money.</summary>
[Slow, Collection(nameof(WalletHouse))]
public sealed class AddressChecksumTests(WalletHouse house) : WatchedTests(house)
{
    private const string Lower = "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed";
    private const string OfRootstock = "0x5aaEB6053f3e94c9b9a09f33669435E7ef1bEAeD";
    private const string OfEthereum = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

    private WalletOffice Typist => Office with { AddsChecksums = false };

    [Fact]
    public async Task A_payout_address_needs_a_checksum()
    {
        var refusal = (await Assert.ThrowsAsync<RefusedError>(() => ApplyAsync(Lower))).Refusal;

        Assert.Equal((Codes.Validation, "payoutTo.target"), (refusal.Code, refusal.Field));
        Assert.Contains(OfEthereum, refusal.Message, StringComparison.Ordinal);
        await RefusedAsync(Codes.Validation, ApplyAsync($" 0x{Lower[2..].ToUpperInvariant()}\u200b"));
        await ApplyAsync(OfRootstock);
        await ApplyAsync(OfEthereum);

        Task ApplyAsync(string target) => Typist.SignedAsync(to: new(PaymentRail.Rootstock, target));
    }

    [Fact]
    public async Task The_address_of_a_source_needs_a_checksum()
    {
        await RefusedAsync(
            Codes.Validation, Typist.SourceAsync(FundingNetwork.Rootstock, "SAT", Lower), "source.fundingAddress");

        await Typist.SourceAsync(FundingNetwork.Rootstock, "SAT", OfRootstock);
    }

    [Fact]
    public async Task A_new_address_of_an_investor_needs_a_checksum()
    {
        var source = await Typist.SourceAsync(FundingNetwork.Rootstock, "DOC");
        var (intent, investor) = await Typist.IntentAsync(source, 100_000, OfRootstock);

        await RefusedAsync(Codes.Validation, Typist.IntentAsync(source, 100_000, Lower), "commitment.investorAddress");
        await RefusedAsync(Codes.Validation, AskAsync(Lower[..^1] + "e"), "investorAddress");

        Assert.NotNull((await AskAsync(RootstockAddress.WithChecksum(Lower[..^1] + "e", chain: null))).NewAccount);
        Assert.Null((await AskAsync(OfRootstock)).NewAccount);

        async Task<IntentView> AskAsync(string account) =>
            await Office.DoAsync(await Office.Lender.NewAccountAsync(investor, intent, account), investor);
    }
}
