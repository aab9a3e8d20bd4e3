using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Escrow;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Escrow;

/// <summary>A contract over 100,000 that its investor has signed, on a source with an arbiter.</summary>
internal sealed record EscrowDeal(RegtestChain Chain, WalletOffice Office, IntentId Id, Caller Investor, string Hash)
{
    public static string RepaidTo { get; } = RegtestChain.NewAddress();

    public static FundingSource SourceOf(WalletOffice office, string? arbiterKey) => new()
    {
        Id = $"escrow-{Ids.NewRandom()[..6]}",
        Type = FundingType.Multisig,
        NetworkName = FundingNetwork.Bitcoin,
        TokenName = "BTC",
        Tranche = Tranche.Junior,
        FundingMinAmount = office.Of(20_000),
        FundingMaxAmount = office.Of(5_000_000),
        ArbiterKey = arbiterKey,
    };

    public static async Task<EscrowDeal> MakeAsync(RegtestChain chain, Gate gate, string currency = "SAT")
    {
        var office = await WalletOffice.FoundAsync(gate, currency);
        await office.ConnectAsync(BitcoinHouse.Rail, await chain.Wallet.SettingsAsync(office.Tenant.Value));
        return await MakeAsync(chain, office);
    }

    public static async Task<EscrowDeal> MakeAsync(RegtestChain chain, WalletOffice office, FactorE4? leverage = null)
    {
        var (source, email) =
            (SourceOf(office, await chain.Wallet.KeyAsync("Arbiter", 0)), $"{Ids.NewRandom()}@funds.example");
        if (leverage is not null)
            source = source with { Tranche = Tranche.Senior, LeverageFactor = leverage };
        await office.DoAsync(new AddProjectFunding(office.Project, source));
        var (intent, code, _) = await office.DoAsync(new InviteInvestor(office.Project, Email: email, Name: "Ines"));
        await office.DoAsync(new RegisterInvited(email, code!, WalletOffice.Password), Caller.Public);
        var investor = new Caller(Role.Investor, intent.InvestorId, MembershipRules.Node, "test");
        var contract = await office.DoAsync(new AcceptInvitation(intent.Id,
            new() { Amount = office.Of(100_000), SourceId = source.Id, InvestorAddress = RepaidTo }), investor);
        await office.DoAsync(new SignContract(intent.Id, contract.Hash, WalletOffice.Password), investor);
        return new(chain, office, intent.Id, investor, contract.Hash);
    }

    public Task CountersignAsync() => Office.DoAsync(new CountersignContract(Id, Hash));

    public Task<string> KeyAsync(EscrowParty party, int account = 0) => Chain.Wallet.KeyAsync(SeedOf(party), account);

    public async Task<EscrowView> OpenAsync(string? key = null, string? address = null) => (await Office.DoAsync(
        new OpenEscrow(Id, key ?? await KeyAsync(EscrowParty.Investor), address), Investor)).Escrow!;

    public async Task<EscrowView> DepositAsync(params long[] amounts)
    {
        foreach (var sat in amounts)
            await Chain.PayAsync((await OpenAsync()).Address, sat);
        return await MineAsync(1);
    }

    public async Task<EscrowView> MineAsync(int blocks)
    {
        foreach (var some in Enumerable.Range(0, blocks).Chunk(500))
            await Chain.MineAsync(some.Length);
        await Office.Gate.Get<EscrowWatcher>().RunNowAsync(Office.Tenant).WaitAsync(TimeSpan.FromMinutes(2));
        await Office.PollAsync();
        return (await ShownAsync()).Escrow!;
    }

    public async Task<IntentView> ShownAsync() =>
        (await Office.AskAsync(new FindByInvestor(), Investor)).Edges.Single().Node;

    public async Task<Money> FundedAsync() => (await ShownAsync()).Funded ?? Office.Of(0);

    public async Task<string> ClaimAsync(int feeRate = 5) =>
        (await Office.DoAsync(new ClaimEscrow(Id, feeRate))).Escrow!.Transfers[0].Psbt;

    public async Task<string> RefundAsync(bool isEarly) =>
        (await Office.DoAsync(new RefundEscrow(Id, 5, isEarly), Investor)).Escrow!.Transfers[^1].Psbt;

    public Task<string> SignedAsync(string psbt, EscrowParty party) => Chain.Wallet.SignAsync(SeedOf(party), psbt);

    public async Task SignAsync(string psbt, params EscrowParty[] parties)
    {
        foreach (var party in parties)
            await Office.DoAsync(
                new SignEscrow(Id, await SignedAsync(psbt, party)), party == EscrowParty.Investor ? Investor : null);
    }

    /// <summary>Has two parties sign, and the chain's node drop the transaction as too old.</summary>
    public async Task DropAsync(string psbt, Func<Task>? meanwhile = null)
    {
        await Chain.AskAsync("setmocktime", TimeProvider.System.GetUtcNow().AddDays(-15).ToUnixTimeSeconds());
        try
        {
            await SignAsync(psbt, EscrowParty.Investor, EscrowParty.Organization);
        }
        finally
        {
            await Chain.AskAsync("setmocktime", 0);
        }
        await MineAsync(0);
        await (meanwhile?.Invoke() ?? Task.CompletedTask);
        // It looks for old ones whenever it takes a new one.
        await Chain.PayAsync(RegtestChain.NewAddress(), 10_000);
        await MineAsync(0);
    }

    /// <summary>Puts a transaction together without the node. A party may be named twice.</summary>
    public async Task<string> OutsideAsync(string psbt, params EscrowParty?[] stack)
    {
        var read = NBitcoin.PSBT.Parse(psbt, NBitcoin.Network.RegTest);
        var (whole, witness) = (read.GetGlobalTransaction(), new List<byte[]>());
        foreach (var party in stack)
            witness.Add(party is null ? [] : NBitcoin.PSBT.Parse(await SignedAsync(psbt, party.Value), read.Network)
                .Inputs[0].PartialSigs.Values.Single().ToBytes());
        whole.Inputs.Single().WitScript = new(witness.Append(read.Inputs[0].WitnessScript!.ToBytes()).ToArray());
        return whole.ToHex();
    }

    /// <summary>Why the chain would not take a transaction; null if it would.</summary>
    public async Task<string?> ObjectionAsync(string hex) =>
        (await Chain.AskAsync("testmempoolaccept", new List<string> { hex }))[0]
            .TryGetProperty("reject-reason", out var reason) ? reason.GetString() : null;

    public static async Task RefusedAsync(string words, Task asked)
    {
        var no = (await Assert.ThrowsAsync<RefusedError>(() => asked)).Refusal;
        Assert.Contains(words, $"{no.Code} {no.Message}", StringComparison.Ordinal);
    }

    public static void Tell(string what) =>
        TestContext.Current.TestOutputHelper!.WriteLine($"interop: escrow on litecoind, signed by scure: {what}");

    private string SeedOf(EscrowParty party) => party == EscrowParty.Organization ? Office.Tenant.Value : $"{party}";
}
