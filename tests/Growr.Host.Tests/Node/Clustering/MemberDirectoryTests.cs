using Growr.Actors.Common;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Hypercore.Crypto;
using Growr.Node.Clustering;

namespace Growr.Host.Tests.Node.Clustering;

public sealed class MemberDirectoryTests
{
    private static readonly KeyPair NodeKey = KeyOf(1), Kisumu = KeyOf(2), Other = KeyOf(3);

    private readonly SetClock _clock = new();
    private readonly MemberDirectory _directory;
    private readonly MemberEntry _good;

    public MemberDirectoryTests()
    {
        _directory = new MemberDirectory(NodeKey.PublicKey, _clock);
        _good = _directory.Renewed(
            new MemberEntry
            {
                Name = "kisumu",
                Key = Kisumu.PublicKey.ToHex(),
                Roles = MemberRoles.All,
                Release = "1.0.0",
                Build = "b1",
                Address = "127.0.0.1:4053",
            }
        );
        _directory.Offer(_good.Sign(Kisumu, NodeKey));
    }

    [Theory]
    [InlineData("another node")]
    [InlineData("another signer")]
    [InlineData("another member's voucher")]
    [InlineData("changed")]
    [InlineData("cut")]
    [InlineData("old")]
    [InlineData("expired")]
    [InlineData("")]
    [InlineData("!.?.*")]
    [InlineData("e30.e30.e30")]
    [InlineData("bnVsbA..")]
    public void A_bad_entry_displaces_neither_the_good_one_nor_the_next(string fault)
    {
        var bad = _good with { Build = "bad", Sequence = long.MaxValue };
        var ofOther = bad with { Key = Other.PublicKey.ToHex() };
        _directory.Offer(
            fault switch
            {
                "another node" => ofOther.Sign(Other, Other),
                "another signer" => bad.Sign(Other, NodeKey),
                "another member's voucher" =>
                    Mixed(ofOther.Sign(Other, Other), 2, (ofOther with { Name = "busia" }).Sign(Other, NodeKey)),
                "changed" => Mixed(bad.Sign(Other, Other), 1, _good.Sign(Kisumu, NodeKey)),
                "cut" => bad.Sign(Kisumu, NodeKey)[..^6],
                "old" => (bad with { Sequence = _good.Sequence - 1 }).Sign(Kisumu, NodeKey),
                "expired" => (bad with { ExpiresAt = _clock.Now }).Sign(Kisumu, NodeKey),
                _ => fault,
            }
        );
        Assert.Equal("b1", Assert.Single(_directory.Entries).Build);
        _directory.Offer((_good with { Build = "b2", Sequence = _good.Sequence + 1 }).Sign(Kisumu, NodeKey));
        Assert.Equal("b2", Assert.Single(_directory.Entries).Build);
    }

    [Fact]
    public void An_entry_is_due_after_half_a_minute_and_dropped_after_two()
    {
        Assert.False(_directory.IsDue("kisumu"));
        _clock.Now += TimeSpan.FromSeconds(30);
        Assert.Equal((true, 1), (_directory.IsDue("kisumu"), _directory.Entries.Count));
        _clock.Now += TimeSpan.FromSeconds(90);
        Assert.Empty(_directory.Entries);
    }

    [Fact]
    public void A_member_whose_clock_went_back_replaces_its_earlier_entry()
    {
        _clock.Now -= TimeSpan.FromSeconds(50);
        _directory.Offer(_directory.Renewed(_good with { Build = "b2" }).Sign(Kisumu, NodeKey));
        Assert.Equal("b2", Assert.Single(_directory.Entries).Build);
    }

    private static string Mixed(string first, int parts, string rest) =>
        string.Join('.', first.Split('.')[..parts].Concat(rest.Split('.')[parts..]));

    private static KeyPair KeyOf(byte seed) => KeyPair.FromSeed([.. Enumerable.Repeat(seed, KeyPair.SeedBytes)]);
}
