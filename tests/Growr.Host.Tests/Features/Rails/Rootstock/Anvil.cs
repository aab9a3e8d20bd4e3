using System.Diagnostics;
using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

/// <summary>Foundry's anvil as chain 33, with three tokens that are all called DOC. It mines only when told.</summary>
public sealed class Anvil : IAsyncLifetime
{
    /// <summary>m/44'/137'/0' of anvil's well-known test words, by @scure/bip32.</summary>
    public const string Xpub = "xpub6CJADLKh9DWT9"
        + "wsCzNH2qouLetJXWnoBMRUcLjW3Agpvz5VkxrTwsSLTom3NMCtbFmP8fNfYQRTzW9omQyd35rYbvGury6posaJ125p1UR3";

    public static readonly BigInteger One = BigInteger.Pow(10, 18);

    private static readonly string Packages = Path.Combine(Sources.Root, "tests/peers/rails/node_modules");
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly TestFolder _folder = new();
    private Process? _process;

    /// <summary>The addresses of <see cref="Xpub"/>, as anvil derives them.</summary>
    public IReadOnlyList<string> Accounts { get; private set; } = [];

    /// <summary>Owns all tokens. It is far beyond the addresses that a node watches.</summary>
    public string Payer => Accounts[^1];

    public string Doc { get; private set; } = "";
    public string OtherDollar { get; private set; } = "";
    public string FalseDoc { get; private set; } = "";

    internal RootstockSettings Settings => new(_http.BaseAddress, 33, [new("DOC", Doc, 18)])
    {
        Within = TimeSpan.FromMinutes(1),
        TipKeptFor = TimeSpan.Zero,
        OtherTokens = [new("RUSDT", OtherDollar, 18)],
    };

    public static string NewAddress() => "0x" + RandomNumberGenerator.GetHexString(40, lowercase: true);

    public static string NewXpub() =>
        new NBitcoin.ExtKey().Derive(new NBitcoin.KeyPath("44'/137'/0'")).Neuter().ToString(NBitcoin.Network.Main);

    public static string Word(string address) => address[2..].PadLeft(64, '0');

    public static string Word(BigInteger number) => $"{number:x64}"[^64..];

    public async ValueTask InitializeAsync()
    {
        RequiresAttribute.Check(Need.Node);
        var package = Directory.GetDirectories(Path.Combine(Packages, "@foundry-rs"), "anvil-*").Single();
        _process = Process.Start(new ProcessStartInfo(Path.Combine(package, "bin/anvil"),
        [
            "--host=127.0.0.1", "--port=0", "--chain-id=33", "--no-mining", "--order=fifo",
            "--accounts=80", "--balance=0", "--derivation-path=m/44'/137'/0'/0/", "--timestamp=1768208400",
            "--hardfork=shanghai", $"--cache-path={_folder.Path}",
        ])
        { RedirectStandardOutput = true })!;
        var listening = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        _process.OutputDataReceived += (_, line) =>
        {
            if (line.Data?.Split(' ') is ["Listening", "on", var place]) listening.TrySetResult(place);
        };
        _process.BeginOutputReadLine();
        _http.BaseAddress = new($"http://{await listening.Task.WaitAsync(TimeSpan.FromMinutes(1))}");
        Accounts = [.. (await AskAsync("eth_accounts"))!.AsArray().Select(one => $"{one}")];
        await AskAsync("anvil_setBalance", Payer, $"0x{1000 * One:x}");
        (Doc, FalseDoc, OtherDollar) = (await DeployAsync(), await DeployAsync(), await DeployAsync());
    }

    public async Task<JsonNode> PassAsync(string request)
    {
        using var body = new StringContent(request, Encoding.UTF8, "application/json");
        using var answer = await _http.PostAsync(_http.BaseAddress, body);
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
    }

    public async Task<JsonNode?> AskAsync(string method, params object[] values)
    {
        var answer = await PassAsync(
            JsonSerializer.Serialize(new { jsonrpc = "2.0", id = 1, method, @params = values }));
        Assert.True(answer["error"] is null, $"{method}: {answer}");
        return answer["result"];
    }

    /// <summary>Sends a transaction, by default from the payer, and gives its hash.</summary>
    public async Task<string> SendAsync(string? to, BigInteger wei, string data = "0x", string? from = null)
    {
        if (from is not null && !Accounts.Contains(from)) await AskAsync("anvil_impersonateAccount", from);
        var gas = data == "0x" && from is not null ? "0x5208" : "0x200000";
        return (string)(await AskAsync("eth_sendTransaction",
            new { from = from ?? Payer, to, value = $"0x{wei:x}", data, gas, gasPrice = "0x3b9aca00" }))!;
    }

    public Task<string> TransferAsync(string to, BigInteger units, string? from = null, string? token = null) =>
        SendAsync(token ?? Doc, 0, $"0xa9059cbb{Word(to)}{Word(units)}", from);

    /// <summary>Sends RBTC through a contract that passes its value on to the address in its input.</summary>
    public async Task ForwardAsync(string to, BigInteger wei)
    {
        var contract = NewAddress();
        await AskAsync("anvil_setCode", contract, "0x6000600060006000346000355af100");
        await SendAsync(contract, wei, $"0x{Word(to)}");
    }

    public Task MineAsync(int blocks = 1) => AskAsync("anvil_mine", blocks);

    /// <summary>Replaces the last blocks with as many empty ones.</summary>
    public Task ReorganizeAsync(int depth) => AskAsync("anvil_reorg", depth, Array.Empty<object>());

    public async Task<string> LogIndexAsync(string hash) =>
        $"{(await AskAsync("eth_getTransactionReceipt", hash))!["logs"]![0]!["logIndex"]}";

    /// <summary>Gives an address dollars and gas.</summary>
    public async Task<string> FundAsync(string address, int dollars = 1)
    {
        await SendAsync(address, One);
        await TransferAsync(address, dollars * One);
        await MineAsync();
        return address;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        _process?.Kill();
        await (_process?.WaitForExitAsync() ?? Task.CompletedTask);
        _process?.Dispose();
        _folder.Dispose();
    }

    private async Task<string> DeployAsync()
    {
        var built = JsonNode.Parse(await File.ReadAllTextAsync(
            Path.Combine(Packages, "@openzeppelin/contracts/build/contracts/ERC20PresetFixedSupply.json")))!;
        // Name and symbol point to the same text.
        var hash = await SendAsync(null, 0, $"{built["bytecode"]}{Word(128)}{Word(128)}{Word(One * One)}{Word(Payer)}"
            + Word(3) + Convert.ToHexString("DOC"u8).PadRight(64, '0'));
        await MineAsync();
        return $"{(await AskAsync("eth_getTransactionReceipt", hash))!["contractAddress"]}";
    }
}
