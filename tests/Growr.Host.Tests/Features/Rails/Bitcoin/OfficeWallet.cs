using System.Diagnostics;
using System.Text.Json;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

/// <summary>Wallets by @scure/btc-signer, in tests/peers/rails/office-wallet.mjs. Any text is a seed.</summary>
internal sealed class OfficeWallet : IDisposable
{
    private readonly Process _process = Process.Start(
        new ProcessStartInfo("node", [Path.Combine(Sources.Root, "tests/peers/rails/office-wallet.mjs")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;

    /// <summary>The public key of an account with its origin: [fingerprint/84h/1h/0h]tpub….</summary>
    public Task<string> KeyAsync(string seed, int account) => AskAsync(new { command = "key", seed, account });

    /// <summary>What connects it: account 0 for capital, and 1 for loans.</summary>
    public async Task<Dictionary<string, string>> SettingsAsync(string seed) => new()
    {
        ["capitalDescriptor"] = $"wpkh({await KeyAsync(seed, 0)}/<0;1>/*)",
        ["loansDescriptor"] = $"wpkh({await KeyAsync(seed, 1)}/<0;1>/*)",
    };

    public Task<string> AddressAsync(string seed, int account, int number = 0, int branch = 0) =>
        AskAsync(new { command = "address", seed, account, branch, number });

    /// <summary>Signs with each key that the PSBT names. The form is "partial", "final" or "transaction".</summary>
    public Task<string> SignAsync(string seed, string psbt, string form = "partial") =>
        AskAsync(new { command = "sign", seed, psbt, form });

    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
    }

    private async Task<string> AskAsync(object request)
    {
        RequiresAttribute.Check(Need.Node);
        await _process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(request));
        var answer = JsonElement.Parse(await _process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(1))
            ?? throw new InvalidOperationException("The wallet has ended."));
        Assert.True(answer.TryGetProperty("result", out var result), $"The wallet says {answer}");
        return result.GetString()!;
    }
}
