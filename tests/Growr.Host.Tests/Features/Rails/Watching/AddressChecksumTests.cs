using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Features.Investing;
using Growr.Features.Tenancy;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Watching;

/// <summary>A Rootstock address in one case has no checksum, so a wrong character would lose the money.</summary>
[Slow, Collection(nameof(WalletHouse))]
public sealed class AddressChecksumTests(WalletHouse house) : WatchedTests(house)
{
    private const string Lower = "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed";
    private const string OfRootstock = "0x5aaEB6053f3e94c9b9a09f33669435E7ef1bEAeD";
    private const string OfEthereum = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

    [Fact]
    public async Task With_safeguards_a_payout_address_needs_a_checksum()
    {
        await ApplyAsync(Lower);
        await BeginSafeguardsAsync();

        var refusal = (await Assert.ThrowsAsync<RefusedError>(() => ApplyAsync(Lower))).Refusal;

        Assert.Equal((Codes.Validation, "payoutTo.target"), (refusal.Code, refusal.Field));
        Assert.Contains(OfEthereum, refusal.Message, StringComparison.Ordinal);
        await RefusedAsync(Codes.Validation, ApplyAsync($" 0x{Lower[2..].ToUpperInvariant()}\u200b"));
        await ApplyAsync(OfRootstock);
        await ApplyAsync(OfEthereum);

        Task ApplyAsync(string target) => Office.SignedAsync(to: new(PaymentRail.Rootstock, target));
    }

    [Fact]
    public async Task With_safeguards_the_address_of_a_source_needs_a_checksum()
    {
        await BeginSafeguardsAsync();

        await RefusedAsync(
            Codes.Validation, Office.SourceAsync(FundingNetwork.Rootstock, "SAT", Lower), "source.fundingAddress");

        await Office.SourceAsync(FundingNetwork.Rootstock, "SAT", OfRootstock);
    }

    [Fact]
    public async Task With_safeguards_a_new_address_of_an_investor_needs_a_checksum()
    {
        var source = await Office.SourceAsync(FundingNetwork.Rootstock, "DOC");
        var (intent, investor) = await Office.IntentAsync(source, 100_000, Lower);
        await BeginSafeguardsAsync();

        await RefusedAsync(Codes.Validation, Office.IntentAsync(source, 100_000, Lower), "commitment.investorAddress");
        await RefusedAsync(Codes.Validation, AskAsync(Lower[..^1] + "e"), "investorAddress");

        Assert.NotNull((await AskAsync(RootstockAddress.WithChecksum(Lower[..^1] + "e", chain: null))).NewAccount);
        Assert.Null((await AskAsync(Lower)).NewAccount);

        Task<IntentView> AskAsync(string account) =>
            Office.Lender.DoAsync(new ChangeDetails(intent, account, WalletOffice.Password), investor);
    }

    private async Task BeginSafeguardsAsync() => await Office.DoAsync(new UpdateOrganization(
        new() { HasSafeguards = true }, (int)Office.Gate.Node.FindOrganization(Office.Tenant)!.Version));
}
