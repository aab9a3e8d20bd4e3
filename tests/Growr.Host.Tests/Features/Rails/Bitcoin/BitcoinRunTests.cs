using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

public sealed class BitcoinRunTests
{
    [Theory]
    [InlineData("--bitcoin-rpc", "127.0.0.1:1", "an address such as")]
    [InlineData("--bitcoin-rpc", "http://user:hidden@127.0.0.1:1", BitcoinOptions.AuthVariable)]
    [InlineData("--bitcoin-rpc", "http://11.0.0.1:8332/hidden", "unencrypted")]
    [InlineData("--bitcoin-network", "2", "signet or regtest")]
    public void A_bad_option_is_refused_without_its_secret(string option, string value, string advice)
    {
        var (command, options) = (new System.CommandLine.Command("run"), new BitcoinOptions());
        options.AddTo(command);
        var said = Assert.Throws<UserError>(() => options.Read(command.Parse([option, value]))).Message;
        Assert.Contains(advice, said, StringComparison.Ordinal);
        Assert.DoesNotContain("hidden", said, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task Without_the_options_the_libraries_for_Bitcoin_and_pictures_are_not_loaded()
    {
        using var folder = new TestFolder();
        await using var growr = GrowrProcess.Start(Run(folder.Path));
        await growr.LineAsync();
        Assert.DoesNotContain(await File.ReadAllLinesAsync($"/proc/{growr.Id}/maps"),
            line => line.Contains("NBitcoin") || line.Contains("SkiaSharp"));
    }

    [Fact, Requires(Need.Deep, Need.Node)]
    public async Task The_program_follows_bcoin_through_a_kill_and_a_reorganization()
    {
        await using var bcoin = new RegtestChain { IsBcoin = true };
        await bcoin.InitializeAsync();
        await using var house = new BitcoinHouse(bcoin);
        var office = await house.OfficeAsync();
        var loan = (await office.LoanAsync()).Key;
        var address = (await office.PayToAsync(BitcoinHouse.Rail, loan, 50_000)).Address!;
        await house.StopAsync();

        var proof = await bcoin.PayAsync(address, 30_000);
        await RunAsync(async () =>
        {
            await StoredAsync(house, "arrivals.%", 1);
            await bcoin.MineAsync(2);
            await StoredAsync(house, "arrivals.booked", 1);
        });
        // bcoin drops the transactions of rejected blocks.
        await bcoin.InvalidateAsync(2);
        await bcoin.ReplaceAsync(proof, address, 29_000);
        await bcoin.MineAsync(3);
        await RunAsync(() => StoredAsync(house, "arrivals.booked", 2));

        office = office with { Lender = new((await house.StartAsync()).Gate, office.Tenant) };
        await office.PollAsync();
        Assert.Equal(office.Of(29_000), await office.RepaidAsync(loan));
        TestContext.Current.TestOutputHelper!.WriteLine("interop: Bitcoin on bcoin: growr run counted 30000 sat, was "
            + $"killed, and after 2 replaced blocks counts only the replacement of {await office.RepaidAsync(loan)}");

        async Task RunAsync(Func<Task> meanwhile)
        {
            await using var growr = GrowrProcess.StartWith(BitcoinOptions.AuthVariable, bcoin.Settings.Auth!,
                [.. Run(house.Folder), "--bitcoin-rpc", $"{bcoin.Settings.Rpc}", "--bitcoin-network", "regtest"]);
            await growr.LineAsync();
            await meanwhile();
            await growr.SignalAsync("KILL");
            var (_, output, errors) = await growr.EndAsync();
            Assert.DoesNotMatch($"tpub|ignored|{RegtestChain.Password}", string.Join('\n', output.Concat(errors)));
        }
    }

    private static string[] Run(string folder) =>
        ["run", "--data", folder, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0"];

    private static async Task StoredAsync(BitcoinHouse house, string manifest, int times)
    {
        await using var journal = new SqliteConnection($"Data Source={house.Folder}/journal.db;Pooling=false");
        await journal.OpenAsync();
        await using var count = new SqliteCommand("SELECT count(*) FROM journal WHERE manifest LIKE @name", journal);
        count.Parameters.AddWithValue("name", manifest);
        await Wait.UntilAsync(
            $"{manifest} is stored {times} times", async () => (long)(await count.ExecuteScalarAsync())! >= times);
    }
}
