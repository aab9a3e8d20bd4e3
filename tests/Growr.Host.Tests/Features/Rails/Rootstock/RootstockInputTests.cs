using System.CommandLine;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

public sealed class RootstockInputTests
{
    private const string Rpc = "rpc=http://127.0.0.1:4444", Other = "0x27b1fdb04752bbc536007a920d24acb045561c26";
    private const string Doc = "0xe700691da7b9851f2f35f8b8182c69c53ccad9db";

    // From EIP-1191 and EIP-55.
    [Theory]
    [InlineData(30, "0x27b1FdB04752BBc536007A920D24ACB045561c26")]
    [InlineData(30, "0x5aaEB6053f3e94c9b9a09f33669435E7ef1bEAeD")]
    [InlineData(31, "0x27B1FdB04752BbC536007a920D24acB045561C26")]
    [InlineData(31, "0x3599689e6292b81b2D85451025146515070129Bb")]
    [InlineData(null, "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed")]
    public void A_checksum_finds_a_mistyped_digit_and_another_chain(int? chain, string address)
    {
        Assert.Equal(address, RootstockAddress.WithChecksum(address.ToLowerInvariant(), chain));
        Assert.Equal(chain != 31, RootstockAddress.IsValid(address, 30));
        Assert.Null(RepaymentAddress.FaultOf(FundingNetwork.Rootstock, address));
        Assert.NotNull(RepaymentAddress.FaultOf(FundingNetwork.Rootstock, $"0x7{address[3..]}"));
    }

    [Theory]
    [InlineData(Other, Other)]
    [InlineData("0x27B1FDB04752BBC536007A920D24ACB045561C26", Other)]
    [InlineData("0x0000000000000000000000000000000000000000", null)]
    [InlineData(Doc, null)]
    [InlineData("0", null)]
    public void An_address_has_one_form_unless_money_is_lost_there(string typed, string? address)
    {
        using var rail = new RootstockRail(Read(Rpc) with { Rpc = null }, TimeProvider.System);
        Assert.Equal(address, rail.AddressOf(typed));
    }

    [Fact]
    public void The_key_of_an_account_and_that_of_its_branch_are_one_wallet() => Assert.Equal(
        new RootstockKey(Anvil.Xpub).AddressAt(0),
        new RootstockKey("xpub6EGiHgUnuGnzzVGucP1psTHr3yxe92iKB7HAKwQCjPdppUDAnrZgRjc4GU9pT2sYi15NRMRmo5fY6mnD93eDgJk"
            + "Y6Ri76c5oDEthWuksZoR").AddressAt(0));

    [Fact]
    public void A_private_mistyped_or_master_key_is_refused()
    {
        var master = new NBitcoin.ExtKey();
        Assert.Contains("private", Why(master.ToString(NBitcoin.Network.Main)), StringComparison.Ordinal);
        Assert.All([master.Neuter().ToString(NBitcoin.Network.Main), Anvil.Xpub[..^1] + "4", Other],
            text => Assert.Contains("not the xpub", Why(text), StringComparison.Ordinal));

        static string Why(string text) => Assert.Throws<RefusedError>(() => new RootstockKey(text)).Refusal.Message;
    }

    [Fact]
    public void The_three_tokens_are_known_on_the_main_chain_only()
    {
        Assert.Equal(["USDT0", "DOC", "USDRIF", "USDC"],
            Read(Rpc, $"token=usdc={Other}:6").Tokens.Select(one => one.Name));
        Assert.Empty(Read(Rpc, "network=test").Tokens);
        Assert.Null(Read().Rpc);
    }

    [Theory]
    [InlineData("https://11.0.0.1/")]
    [InlineData("http://10.0.0.5:4444/")]
    [InlineData("http://100.64.0.7:4444/")]
    public void A_chain_node_is_reached_with_TLS_or_over_a_private_link(string url) =>
        Assert.Equal(new Uri(url), Read($"rpc={url}").Rpc);

    [Theory]
    [InlineData(Rpc, $"token=DOC={Other}:18", "is taken")]
    [InlineData(Rpc, $"token=DOLLAR={Doc}:18", "is taken")]
    [InlineData(Rpc, $"token=rbtc={Other}:18", "is taken")]
    [InlineData(Rpc, $"token=USDC={Other}", "NAME=CONTRACT:DIGITS")]
    [InlineData(Rpc, "network=ethereum", "main, test or regtest")]
    [InlineData("rpc=ws://127.0.0.1", "network=main", "needs an address")]
    [InlineData("rpc=http://[2a00::1]:4444", "network=main", "unencrypted")]
    [InlineData($"token=USDC={Other}:6", "network=main", "only with")]
    public void Wrong_options_are_refused(string one, string other, string why) =>
        Assert.Contains(why, Assert.Throws<UserError>(() => Read(one, other)).Message, StringComparison.Ordinal);

    private static RootstockSettings Read(params string[] typed)
    {
        var (options, command) = (new RootstockOptions(), new Command("run"));
        options.AddTo(command);
        return options.Read(command.Parse([.. typed.Select(one => $"--rootstock-{one}")]));
    }
}
