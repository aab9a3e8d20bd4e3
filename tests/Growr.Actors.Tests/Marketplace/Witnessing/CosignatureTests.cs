using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Hypercore.Log;
using static Growr.Actors.Tests.Marketplace.Witnessing.SampleBooks;

namespace Growr.Actors.Tests.Marketplace.Witnessing;

public sealed class CosignatureTests
{
    private static readonly Ed25519Signer Witness = new(Stranger);
    private static readonly CosignedHead Three = MirrorRules.NextHead(Book("abc"), last: null)!;

    [Fact]
    public void The_cosignature_of_JavaScript_is_read_unless_it_is_more_than_an_hour_ahead()
    {
        Assert.True(Cosignature.TryRead(Good("cosignature"), Now.AddHours(-1), out var read));
        Assert.Equal((Now, 202701, 4), (read.IssuedAt, read.Month, read.Books.Count(book => book.LengthBlocks == 2)));
        Assert.False(Cosignature.TryRead(Good("cosignature"), Now.AddSeconds(-3_601), out _));
    }

    [Fact]
    public void Malformed_heads_are_refused_although_they_are_signed()
    {
        Assert.True(IsRead(Three));
        Assert.False(IsRead(Three, Three));
        Assert.False(IsRead(Three with { TreeHash = "00" }));
        Assert.False(IsRead(Three with { LengthBlocks = ulong.MaxValue }));

        static bool IsRead(params CosignedHead[] heads) =>
            Cosignature.TryRead(Cosignature.Sign(Witness, "lender", heads, Now).Text, Now, out _);
    }

    [Fact]
    public void Whatever_a_witness_signs_is_refused_or_can_be_used()
    {
        var text = Signed.GetProperty("good").GetProperty("cosignature").GetProperty("payload").GetRawText();
        var book = Book("abc");
        Gen.Select(Gen.Int[1, text.Length - 4], Gen.Int[0, 3], Gen.String[Gen.Char["0199-e.\""], 0, 15]).ForAll(
            (at, cut, put) => !StrictJson.TryParse(text.Remove(at, cut).Insert(at, put), 65_536, out var json)
                || !Cosignature.TryRead(SignedForm.Sign(Cosignature.Type, json, Witness), Now, out var read)
                || (read.Month <= 202701 && !read.IsAfter(read) && read.Books.All(head => head.Fits(book) != true)),
            count: 1_000);
    }

    [Theory, InlineData("abc", true), InlineData("abcde", true), InlineData("abXde", false), InlineData("ab", null)]
    public void A_mirror_signs_only_what_continues_the_head_that_it_signed_last(string letters, bool? fits)
    {
        var book = Book(letters);
        Assert.Equal(fits, Three.Fits(book));
        Assert.Equal(fits == true ? book.Head.TreeHash.ToHex() : null, MirrorRules.NextHead(book, Three)?.TreeHash);
    }

    [Fact]
    public void A_mirror_does_not_sign_blocks_that_it_lacks()
    {
        var book = Book("abcde");
        book.Commit(Feed.PlanClear(book, new(3, 4)));
        Assert.Equal(Three, MirrorRules.NextHead(book, last: null));
    }

    [Theory]
    [InlineData(1UL, (1UL << 30) - 100, true)]
    [InlineData(1UL, (1UL << 30) - 99, false)]
    [InlineData(20_000_000UL, 0UL, false)]
    [InlineData(ulong.MaxValue, ulong.MaxValue, false)]
    public void An_organization_gets_one_gibibyte_with_its_trees(ulong blocks, ulong bytes, bool fits)
    {
        var size = MirrorRules.BytesOf(LogHead.Empty with { LengthBlocks = blocks, SizeBytes = bytes });
        Assert.Equal(fits, MirrorRules.HasRoom(size, 0, 0, 10L << 30));
    }

    [Fact]
    public void An_organizations_share_grows_with_the_mirror()
    {
        Assert.True(MirrorRules.HasRoom(5L << 30, 0, 0, 50L << 30));
        Assert.False(MirrorRules.HasRoom(1, 5L << 30, 5L << 30, 50L << 30));
    }
}
