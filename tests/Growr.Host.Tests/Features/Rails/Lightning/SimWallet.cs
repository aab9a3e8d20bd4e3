using System.Text.Json;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>One wallet of nwc-wallet.mjs, and a payee outside it. The node needs <c>AsksLoopback</c>.</summary>
internal sealed class SimWallet(WalletPeer peer, JsonElement made)
{
    public string Connection => $"{made.GetProperty("connection")}";

    /// <summary>The payee's Lightning address, which has a port.</summary>
    public string PayeeAddress => $"{made.GetProperty("address")}";

    public string PayeeLnurl => $"{made.GetProperty("lnurl")}";

    /// <summary>The same wallet under other keys.</summary>
    public async Task<SimWallet> ConnectAgainAsync() => new(peer, await SendAsync("connect"));

    /// <summary>Replaces all faults, but keeps the profile; the script's head lists them.</summary>
    public Task ModeAsync(object? mode = null) => SendAsync("mode", mode);

    /// <summary>An invoice of the wallet is paid, or a payment from it gets through.</summary>
    /// <returns>The payment hash.</returns>
    public async Task<string> SettleAsync(string invoice, object? changes = null) =>
        $"{(await SendAsync("settle", new { invoice, changes })).GetProperty("payment_hash")}";

    public Task ChangeAsync(string invoice, object changes) => SendAsync("change", new { invoice, changes });

    public async Task<string> PayeeInvoiceAsync(object wish) =>
        $"{(await SendAsync("invoice", wish)).GetProperty("invoice")}";

    /// <summary>The owner gets or makes payments without the node.</summary>
    /// <returns>Their hashes.</returns>
    public async Task<string[]> OthersAsync(int count, string type = "incoming", long msat = 21_000) =>
        (await SendAsync("others", new { count, type, amount = msat })).Deserialize<string[]>()!;

    /// <summary>Carries out the requests that came while it was silent.</summary>
    public Task CatchUpAsync() => SendAsync("catchUp");

    /// <summary>A slow payment fails, and its request gets the answer.</summary>
    public Task FailAsync() => SendAsync("fail");

    /// <summary>The payments that have left the wallet.</summary>
    public async Task<List<JsonElement>> PaidAsync() => [.. (await ListAsync("transactions"))
        .Where(one => $"{one.GetProperty("type")} {one.GetProperty("state")}" == "outgoing settled")];

    /// <summary>The parameters of each request with a method.</summary>
    public async Task<List<JsonElement>> RequestsAsync(string method) => [.. (await ListAsync("requests"))
        .Where(one => one.GetProperty("method").ValueEquals(method)).Select(one => one.GetProperty("params"))];

    /// <summary>The event ID of each request to pay, including repeats.</summary>
    public async Task<List<string>> PayRequestIdsAsync() => [.. (await ListAsync("requests"))
        .Where(one => one.GetProperty("method").ValueEquals("pay_invoice")).Select(one => $"{one.GetProperty("id")}")];

    /// <summary>The invoices that the payee's address has given.</summary>
    public async Task<List<string>> FetchedAsync() => [.. (await ListAsync("fetched")).Select(one => $"{one}")];

    private async Task<IEnumerable<JsonElement>> ListAsync(string name) =>
        (await SendAsync("state")).GetProperty(name).EnumerateArray();

    private Task<JsonElement> SendAsync(string action, object? body = null) =>
        peer.SendAsync($"wallets/{made.GetProperty("id")}/{action}", body);
}
