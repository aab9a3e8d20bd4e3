using System.Text;
using Growr.Features.Core;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Relays;

namespace Growr.Host.Tests.Features.Rails.Lightning;

public sealed class Bolt11Tests
{
    [Theory]
    [InlineData(Coffee, 250_000_000, 60, "1 cup coffee", null)]
    [InlineData(Cake, 2_000_000_000, 3600, null, "3925b6f67e2c340036ed12093dd44e0368df1b6ea26c53dbe4811f58fd5db8c1")]
    public void Examples_of_the_standard_are_read(string text, long msat, int seconds, string? words, string? hash)
    {
        var at = DateTimeOffset.FromUnixTimeSeconds(1496314658);
        var expected = new Bolt11(
            text, "main", msat, "0001020304050607080900010203040506070809000102030405060708090102",
            "03e7156ae33b0a208d0744199163177e909e80176e55d97a2f221ede0f934dd9ad", at, at.AddSeconds(seconds));
        Assert.Equal(expected with { Description = words, DescriptionHash = hash }, Bolt11.Read(text));
        Assert.Equal(Bolt11.Read(text), Bolt11.Read(text.ToUpperInvariant()));
    }

    [Theory]
    [InlineData("lnbc", "main ")]
    [InlineData("lntb1", "test 100000000000")]
    [InlineData("lntbs10p", "signet 1")]
    [InlineData("lnbcrt15n", "regtest 1500")]
    [InlineData("lnbc11p", null)]
    [InlineData("lnbc0u", null)]
    [InlineData("lnbc1x", null)]
    [InlineData("lnltc1u", null)]
    [InlineData("lnbc21000001", null)]
    [InlineData("lnbc18446744073709551617", null)]
    public void The_prefix_gives_the_network_and_whole_millisatoshis(string prefix, string? expected) =>
        Assert.Equal(
            expected, Bolt11.Read(LongBech32.Write(prefix, Groups)) is { } it ? $"{it.Network} {it.Msat}" : null);

    [Theory]
    [InlineData(1, 52, false)]
    [InlineData(1, 51, true)]
    [InlineData(19, 53, false)]
    [InlineData(31, 900, true)]
    public void A_second_hash_or_another_signer_is_refused_and_unknown_fields_are_not(byte type, int size, bool isRead)
    {
        byte[] field = [type, (byte)(size / 32), (byte)(size % 32), .. new byte[size]];
        var text = LongBech32.Write("lnbc", [.. Groups[..7], .. field, .. Groups[7..]]);
        Assert.Equal(isRead, Bolt11.Read(text) is not null);
    }

    [Fact]
    public void No_typing_error_is_accepted() => Assert.All(Enumerable.Range(0, Coffee.Length), at =>
    {
        Assert.Null(Bolt11.Read(Coffee[..at]));
        Assert.Null(Bolt11.Read(Coffee.Remove(at, 1).Insert(at, Coffee[at] == 'q' ? "p" : "q")));
    });

    [Fact]
    public void Changed_contents_with_a_good_checksum_are_never_the_payees()
    {
        var (random, payee) = (new Random(Depth.Seed.GetHashCode()), Bolt11.Read(Coffee)!.Payee);
        for (var at = 0; at < Groups.Length; at++)
        {
            var groups = Groups;
            groups[at] ^= (byte)random.Next(1, 32);
            Assert.NotEqual(payee, Bolt11.Read(LongBech32.Write("lnbc2500u", groups))?.Payee);
            Assert.NotEqual(payee, Bolt11.Read(LongBech32.Write("lnbc2500u", groups[..at]))?.Payee);
        }
    }

    [Theory]
    [InlineData(" LIGHTNING:Halima@Wallet.example ", "https://wallet.example/.well-known/lnurlp/halima")]
    [InlineData("..@wallet.example", null)]
    [InlineData("a@wallet.example/other?", null)]
    [InlineData("a@b@wallet.example", null)]
    [InlineData("a@wallet.example:99999", null)]
    [InlineData("a@w\u0430llet.example", null)]
    [InlineData("not an address", null)]
    public void An_address_leads_only_to_its_well_known_path(string typed, string? url) =>
        Assert.Equal(url, LightningTarget.Read(typed)?.Service!.AbsoluteUri);

    [Theory]
    [InlineData("https://wallet.example/Pay?id=A", true)]
    [InlineData("ftp://wallet.example/", false)]
    public void An_LNURL_holds_a_web_address(string url, bool isRead) => Assert.Equal(
        isRead ? url : null,
        LightningTarget.Read(Nip19.Write("lnurl", Encoding.UTF8.GetBytes(url)))?.Service!.AbsoluteUri);

    private static byte[] Groups => LongBech32.Read(Coffee)!.Value.Groups;

    // Test vectors of BOLT 11 (github.com/lightning/bolts).
    private const string Coffee =
        "lnbc2500u1pvjluezpp5qqqsyqcyq5rqwzqfqqqsyqcyq5rqwzqfqqqsyqcyq5rqwzqfqypqdq5xysxxatsyp3k7enxv4jsxqzpuaztrnwngz"
        + "n3kdzw5hydlzf03qdgm2hdq27cqv3agm2awhz5se903vruatfhq77w3ls4evs3ch9zw97j25emudupq63nyw24cg27h2rspfj9srp";

    private const string Cake =
        "lnbc20m1pvjluezpp5qqqsyqcyq5rqwzqfqqqsyqcyq5rqwzqfqqqsyqcyq5rqwzqfqypqhp58yjmdan79s6qqdhdzgynm4zwqd5d7xmw5fk9"
        + "8klysy043l2ahrqscc6gd6ql3jrc5yzme8v4ntcewwz5cnw92tz0pc8qcuufvq7khhr8wpald05e92xw006sq94mg8v2ndf4sefvf9sygk"
        + "shp5zfem29trqq2yxxz7";
}
