using System.Diagnostics;
using System.Text.Json;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Host.Tests.Support;
using NBitcoin;
using NBitcoin.DataEncoders;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

/// <summary>Tests on the one chain run one after another, because each mines and replaces blocks.</summary>
[CollectionDefinition]
public sealed class OnRegtest : ICollectionFixture<RegtestChain>;

/// <summary>
/// litecoind on regtest, without peers, with somebody who pays and mines. Addresses are those of Bitcoin's regtest.
/// It ends with the tests, also when they are killed: then its shell reads the end.
/// </summary>
public sealed class RegtestChain : IAsyncLifetime
{
    public const string Password = "regtest-rpc-secret";

    private readonly Key _payer = new();
    private readonly Queue<string> _rewards = [];
    private readonly Dictionary<string, Transaction> _paid = [];
    private readonly Lazy<OfficeWallet> _wallet = new();
    private Process? _process;

    /// <summary>For <c>NodeSettings.With</c>.</summary>
    internal BitcoinSettings Settings { get; } =
        new(new Uri($"http://127.0.0.1:{FreePort.Find()}"), BitcoinNetwork.Regtest, $"x:{Password}")
        {
            ScanWithin = Wait.Patience,
        };

    /// <summary>Runs bcoin in place of litecoind.</summary>
    internal bool IsBcoin { get; init; }

    internal OfficeWallet Wallet => _wallet.Value;

    private BitcoinRpc Rpc => field ??= new(Settings) { Within = TimeSpan.FromMinutes(2) };

    public static string NewAddress() => new Key().GetAddress(ScriptPubKeyType.Segwit, Rules).ToString();

    public async ValueTask InitializeAsync()
    {
        var port = $"{Settings.Rpc!.Port}";
        var start = IsBcoin
            ? new ProcessStartInfo("node", [$"{Sources.Root}/tests/peers/rails/deep/bcoin-chain.cjs", port, Password])
            : new ProcessStartInfo("sh", ["-c", Litecoind, "sh", port, Password]);
        start.RedirectStandardInput = true;
        _process = Process.Start(start)!;
        await WaitForAsync("getblockcount");
        // Old blocks are not read by a new wallet. Relative time locks work from block 432.
        if (!IsBcoin) await AskAsync("setmocktime", TimeProvider.System.GetUtcNow().AddYears(-1).ToUnixTimeSeconds());
        foreach (var hash in (await AskAsync("generatetoaddress", 500, Native(_payer))).EnumerateArray())
            _rewards.Enqueue(hash.GetString()!);
        if (!IsBcoin) await AskAsync("setmocktime", 0);
        await AskAsync("generatetoaddress", 1, Native(new Key()));
    }

    public async Task<JsonElement> AskAsync(string method, params object[] arguments)
    {
        var answer = await Rpc.CallAsync(method, arguments, CancellationToken.None);
        Assert.True(answer.Error is null, $"{method} failed with {answer.Error}");
        return answer.Result;
    }

    /// <summary>A stranger pays, and the payment waits in the mempool.</summary>
    /// <returns>Its proof, txid:0.</returns>
    public async Task<string> PayAsync(string address, long sat)
    {
        var reward = Block.Parse((await AskAsync("getblock", _rewards.Dequeue(), 0)).GetString()!, Rules);
        return await SpendAsync(reward.Transactions[0], address, sat, feeSat: 20_000);
    }

    /// <summary>The stranger replaces a payment that waits by another.</summary>
    public Task<string> ReplaceAsync(string proof, string address, long sat) =>
        SpendAsync(_paid[proof], address, sat, feeSat: 60_000);

    /// <returns>The txid, once the mempool has it.</returns>
    public async Task<string> BroadcastAsync(string hex)
    {
        var id = (await AskAsync("sendrawtransaction", hex)).GetString()!;
        await WaitForAsync("getmempoolentry", id);
        return id;
    }

    /// <summary>Mines blocks, the first with all that waits.</summary>
    public Task MineAsync(int blocks = 1)
    {
        RequiresAttribute.Check(IsBcoin ? Need.Deep : Need.Chain);
        return AskAsync("generatetoaddress", blocks, Native(new Key()));
    }

    /// <summary>Replaces the last blocks by one more empty ones. Their transactions wait again.</summary>
    public async Task ReorganizeAsync(int blocks)
    {
        await InvalidateAsync(blocks);
        for (var mined = 0; mined <= blocks; mined++)
            await AskAsync("generateblock", Native(new Key()), Array.Empty<string>());
    }

    public async Task InvalidateAsync(int blocks) => await AskAsync(
        "invalidateblock", await AskAsync("getblockhash", (await AskAsync("getblockcount")).GetInt32() - blocks + 1));

    /// <summary>Repeats a call until it succeeds.</summary>
    public async Task WaitForAsync(string method, params object[] arguments) => Assert.Null(await Wait.ForAsync(
        async () => await Record.ExceptionAsync(() => Rpc.AskAsync(method, arguments, CancellationToken.None)),
        fault => fault is not ChainException));

    public async ValueTask DisposeAsync()
    {
        if (_wallet.IsValueCreated) Wallet.Dispose();
        Rpc.Dispose();
        if (_process is null) return;
        _process.StandardInput.Close();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private async Task<string> SpendAsync(Transaction reward, string address, long sat, long feeSat)
    {
        var (coin, payment) = (new Coin(reward, 0u), Rules.CreateTransaction());
        payment.Inputs.Add(new TxIn(coin.Outpoint) { Sequence = 0xfffffffd });
        payment.Outputs.Add(Money.Satoshis(sat), BitcoinNetwork.Regtest.ScriptOf(address));
        payment.Outputs.Add(coin.Amount - Money.Satoshis(sat + feeSat), coin.ScriptPubKey);
        payment.Sign(_payer.GetBitcoinSecret(Rules), coin);
        var proof = $"{await BroadcastAsync(payment.ToHex())}:0";
        _paid[proof] = reward;
        return proof;
    }

    private string Native(Key key) => Encoders.Bech32(IsBcoin ? "rb" : "rltc").Encode(0, key.PubKey.WitHash.ToBytes());

    private static NBitcoin.Network Rules => NBitcoin.Network.RegTest;

    // It has no index, like a pruned node, and Bitcoin's limits for fees and dust. With MWEB, mining breaks.
    private const string Litecoind = """
        trap '' INT
        data=$(mktemp -d -t growr-chain-XXXXXX)
        /usr/lib/litecoin/litecoind -regtest -datadir="$data" -server -listen=0 -dnsseed=0 -dns=0 -discover=0 \
          -upnp=0 -connect=0 -rpcbind=127.0.0.1 -rpcallowip=127.0.0.1 -rpcport="$1" -rpcuser=x -rpcpassword="$2" \
          -disablewallet -mempoolreplacement=1 -minrelaytxfee=0.00001 -dustrelayfee=0.00003 -printtoconsole=0 \
          -vbparams=mweb:4000000000:4000000001:1000000:2000000 &
        read -r _
        kill -KILL $!
        wait 2>/dev/null
        rm -rf "$data"
        """;
}
