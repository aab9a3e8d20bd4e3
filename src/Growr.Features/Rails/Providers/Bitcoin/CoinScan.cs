using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// Finds the coins of a wallet without reading blocks. On the main network that takes minutes, and the Bitcoin
/// node does one search at a time. Thread-safe.
/// </summary>
internal sealed partial class CoinScan(BitcoinRpc rpc, BitcoinNetwork network, ILogger log)
{
    private int _isRunning;
    private ChainFault? _fault;

    /// <returns>Nothing if the Bitcoin node cannot search; null if it is busy or away, so ask again.</returns>
    public Task<List<WalletCoin>?> RunAsync(Descriptor[] accounts) => RunAsync(
        from account in accounts
        from branch in (int[])[Descriptor.Receiving, Descriptor.Change]
        select new { desc = account.TextOf(branch), range = AddressesMax - 1 },
        coin => Read(coin, accounts), ifUnable: []);

    /// <returns>Null if the Bitcoin node cannot search, is busy or is away.</returns>
    public Task<List<MinedCoin>?> RunAsync(IEnumerable<string> addresses) =>
        RunAsync(addresses.Select(address => $"raw({network.ScriptOf(address).ToHex()})"), Read, ifUnable: null);

    private async Task<List<T>?> RunAsync<T>(IEnumerable<object> sought, Func<JsonElement, T> read, List<T>? ifUnable)
    {
        if (Interlocked.Exchange(ref _isRunning, 1) == 1) return null;
        try
        {
            var answer = await rpc.CallAsync("scantxoutset", ["start", sought], Within, CancellationToken.None);
            if (answer.Error == RpcAnswer.NoSuchMethod) return ifUnable;
            return answer.Result.Field("success").ValueKind == JsonValueKind.True
                ? [.. answer.Result.Field("unspents").Objects().Select(read)]
                : throw new ChainException(ChainFault.Unreadable);
        }
        catch (ChainException failed)
        {
            if (_fault != failed.Fault)
                log.LogWarning("The search for older Bitcoin coins is repeated: {Reason}", failed.Message);
            _fault = failed.Fault;
            return null;
        }
        finally
        {
            Volatile.Write(ref _isRunning, 0);
        }
    }

    private WalletCoin Read(JsonElement coin, Descriptor[] accounts)
    {
        if (Path().Match(coin.TextOf("desc") ?? "") is not { Success: true, Groups: var path })
            throw new ChainException(ChainFault.Unreadable);
        var (branch, number) = (int.Parse(path[1].Value, provider: null), int.Parse(path[2].Value, provider: null));
        var (output, height) = Read(coin);
        var key = accounts.Select(account => new WalletKey(account, branch, number))
            .FirstOrDefault(one => one.Address == output.Address) ?? throw new ChainException(ChainFault.Unreadable);
        return new(output.Coin, key, output.Sat, height);
    }

    private MinedCoin Read(JsonElement coin) =>
        coin.Sat("amount") is { } sat && coin.Whole("vout") is >= 0 and var number
        && network.AddressIn(coin.TextOf("scriptPubKey") ?? "") is { } address
            ? new(new($"{RpcJson.Hash(coin.TextOf("txid"))}:{number}", address, sat), coin.Whole("height"))
            : throw new ChainException(ChainFault.Unreadable);

    [GeneratedRegex(@"/([01])/([0-9]{1,4})\]")]
    private static partial Regex Path();

    // LIMIT: older coins on later addresses are not found. The office moves them to the first address.
    private const int AddressesMax = 1000;
    private static readonly TimeSpan Within = TimeSpan.FromMinutes(30);
}

internal sealed record MinedCoin(ChainOutput Output, int Height);
