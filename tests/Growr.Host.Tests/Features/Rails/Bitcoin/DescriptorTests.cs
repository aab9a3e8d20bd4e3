using System.Text.RegularExpressions;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Node.Running;
using NBitcoin;
using NBitcoin.DataEncoders;
using NBitcoin.WalletPolicies;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

public sealed class DescriptorTests
{
    // The first account of the test vectors in BIP-84.
    internal static readonly ExtKey Account =
        new Mnemonic($"{string.Concat(Enumerable.Repeat("abandon ", 11))}about").DeriveExtKey()
            .Derive(KeyPath.Parse("84'/0'/0'"));

    internal const string Zpub = "zpub6rFR7y4Q2AijBEqTUquhVz398htDFrtymD9xYYfG1m4wAcvPhXNfE3EfH1r1ADqtfSdVCToUG868RvUU"
        + "kgDKf31mGDtKsAYz2oz2AGutZYs";

    [Theory]
    [InlineData("ZPUB")]
    [InlineData("[73C5DA0A/84'/0'/0']ZPUB\n")]
    [InlineData("wpkh([73c5da0a/84h/0h/0h]XPUB/0/*)")]
    [InlineData("wpkh([73c5da0a/84h/0h/0h]XPUB/<0;1>/*)#")]
    [InlineData("wpkh([00000000]XPUB/**)")]
    [InlineData("wpkh([00000000/84h/0h/7h]XPUB/**)")]
    [InlineData("wpkh([73c5da0a/0/0/0]XPUB/**)")]
    [InlineData("wpkh(XPUB/<0;1>/*)")]
    [InlineData("# Both:\nwpkh(XPUB/<0;1>/*)#\n\n# In:\nwpkh(XPUB/0/*)#\n\n# Change:\nwpkh(XPUB/1/*)#\n")]
    [InlineData("# Both:wpkh(XPUB/<0;1>/*)## In:wpkh(XPUB/0/*)## Change:wpkh(XPUB/1/*)#")]
    [InlineData("""{"bip49":{"desc":"sh(wpkh(OTHER/<0;1>/*))"},"bip84":{"desc":"wpkh(XPUB/<0;1>/*)#"}}""")]
    [InlineData("""{"xfp":"73C5DA0A","xpub":"OTHER","bip84":{"deriv":"m/84'/0'/0'","xpub":"XPUB"}}""")]
    [InlineData("""{"descriptors":[{"desc":"sh(wpkh(OTHER/0/*))"},{"desc":"wpkh(XPUB/0/*)#"}]}""")]
    public void Each_way_of_writing_a_key_gives_its_addresses_and_cannot_serve_both_purposes(string form)
    {
        var read = Descriptor.Read(Entered(form), BitcoinNetwork.Main, out var fault);
        Assert.Null(fault);
        Assert.Equal("bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu", new WalletKey(read!, 0, 0).Address);
        Assert.Equal("bc1q8c6fshw2dlwun7ekn9qwf37cu2rn755upcp6el", new WalletKey(read!, 1, 0).Address);
        Assert.Contains("same key", RefusalOf(form).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("XPRV", "private key")]
    [InlineData("wpkh([73c5da0a/84h/0h/0h]XPRV/0/*)", "private key")]
    [InlineData("wpkh(WIF)", "private key")]
    [InlineData("wpkh([73c5da0a/84h/1h/0h]TPUB/0/*)", "another Bitcoin network")]
    [InlineData("XPUB", "which kind of address")]
    [InlineData("wpkh([73c5da0a/84h/0h/0h]XPUB/0/*)#qqqqqqqq", "checksum")]
    [InlineData("wsh(sortedmulti(2,XPUB/0/*,ZPUB/0/*))", "same key twice")]
    [InlineData("wsh(sortedmulti(3,XPUB/0/*,OTHER/0/*))", "sortedmulti")]
    [InlineData("wsh(sortedmulti(0,XPUB/0/*,OTHER/0/*))", "sortedmulti")]
    [InlineData("wsh(sortedmulti(1,XPUB/0/*,OTHER/1/*))", "sortedmulti")]
    [InlineData("wsh(multi(2,XPUB/0/*,OTHER/0/*))", "sortedmulti")]
    [InlineData("sh(wpkh(OTHER/0/*))", "SegWit")]
    [InlineData("wpkh(XPUB/0/*)\nwpkh(OTHER/0/*)", "several accounts")]
    [InlineData("wpkh(OTHER/0/*)\npkh(XPRV/0/*)", "private key")]
    [InlineData("SHARED", "which kind of address")]
    [InlineData("wpkh([73c5da0a/84h/0h/1h]XPUB/0/*)", "path in brackets")]
    [InlineData("[73c5da0a/84/0/0]ZPUB", "path in brackets")]
    [InlineData("wsh(sortedmulti(2,OTHER/0/*,[73c5da0a/84h/0h]XPUB/0/*))", "path in brackets")]
    [InlineData("ZPUBx", "mistyped")]
    [InlineData("wsh(sortedmulti(2,XPUB/0/*,OTHERx/0/*))", "mistyped")]
    [InlineData("[1]", "SegWit")]
    [InlineData("wpkh([73c5da0a/9999999999h]XPUB/0/*)", "fingerprint")]
    [InlineData("tr([73c5da0a/86h/0h/0h]XPUB/0/*)", "SegWit")]
    // These could have addresses of the other descriptor.
    [InlineData("wpkh([73c5da0a/84h/0h/0h]XPUB/1/*)", "SegWit")]
    [InlineData("wpkh([73c5da0a/84h/0h/0h/0]XPUB/*)", "SegWit")]
    [InlineData("wpkh([73c5da0a/84h/0h]XPUB/5/0/*)", "SegWit")]
    [InlineData("", "SegWit")]
    public void A_descriptor_that_cannot_be_used_is_refused_without_being_repeated(string form, string why)
    {
        var refused = RefusalOf(form);
        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"\w{30}", refused.Message);
    }

    [Theory]
    [InlineData("BC1QCR8TE4KR609GCAWUTMRZA0J4XV80JY8Z306FYU", "bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu")]
    [InlineData("bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyv", null)]
    [InlineData("tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx", null)]
    [InlineData("", null)]
    public void An_address_has_one_form_and_one_network(string typed, string? form) =>
        Assert.Equal(form, BitcoinNetwork.Main.Canonical(typed));

    [Theory]
    [InlineData("bitcoin:bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu?amount=1&label=Shop", true)]
    [InlineData("BITCOIN:BC1QCR8TE4KR609GCAWUTMRZA0J4XV80JY8Z306FYU", true)]
    [InlineData("bitcoin:bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu?req-pop=x", false)]
    [InlineData("bitcoin:?lightning=lnbc1", false)]
    public void A_payout_can_go_to_the_address_in_a_link(string link, bool isTaken) => Assert.Equal(
        isTaken ? "bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu" : null, BitcoinNetwork.Main.TargetIn(link));

    [Theory]
    [InlineData("[73c5da0a/84h/0h/0h]SHARED")]
    [InlineData("[73c5da0a/84h/0h/0h]XPUB/<0;1>/*")]
    public void The_key_of_a_cosigner_is_taken_as_wallets_show_it(string form) => Assert.Equal(
        Filled("[73c5da0a/84h/0h/0h]XPUB"),
        Descriptor.Read(Filled(form), BitcoinNetwork.Main, out _, isCosigner: true)?.Keys.Single().Key);

    [Fact]
    public void The_order_of_the_signers_does_not_make_another_account()
    {
        var one = Descriptor.Read(Entered("wsh(sortedmulti(2,XPUB/0/*,OTHER/0/*))#"), BitcoinNetwork.Main, out _)!;
        var same = Descriptor.Read(Entered("wsh(sortedmulti(2,OTHER/**,SHARED/**))"), BitcoinNetwork.Main, out _)!;
        Assert.Equal((one.Id, new WalletKey(one, 1, 7).Address), (same.Id, new WalletKey(same, 1, 7).Address));
    }

    private static string Entered(string form) => WalletExport.DescriptorIn(Filled(form), BitcoinNetwork.Main, "key");

    private static RefusedError RefusalOf(string form) => Assert.Throws<RefusedError>(() => WalletAccounts.Read(
        new Dictionary<string, string> { ["capitalDescriptor"] = Zpub, ["loansDescriptor"] = Entered(form) },
        BitcoinNetwork.Main));

    private static string Filled(string form)
    {
        var main = NBitcoin.Network.Main;
        var text = form.Replace("ZPUB", Zpub).Replace("XPUB", Account.Neuter().ToString(main))
            .Replace("OTHER", Account.Derive(9).Neuter().ToString(main))
            .Replace("SHARED", Encoders.Base58Check.EncodeData([0x02, 0xaa, 0x7e, 0xd3, .. Account.Neuter().ToBytes()]))
            .Replace("TPUB", Account.Neuter().ToString(NBitcoin.Network.TestNet))
            .Replace("XPRV", Account.ToString(main)).Replace("WIF", Account.PrivateKey.ToString(main));
        return Regex.Replace(text, @"w(pk|s)h\([^)]*\)+#(?!\w)", found => Miniscript.AddChecksum(found.Value[..^1]));
    }
}
