using System.Text.Json;
using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using static Growr.Actors.Tests.Marketplace.Witnessing.SampleBooks;

namespace Growr.Actors.Tests.Marketplace.Witnessing;

public sealed class ConflictTests
{
    private static readonly OrganizationManifest Own = Listing(Lender, Writer);

    [Fact]
    public void A_head_that_JavaScript_cut_back_is_proof_and_travels_as_it_came()
    {
        var sent = Signed.GetProperty("truncation");
        Assert.True(OrganizationManifest.TryRead(Good("organization"), out var lender));
        Assert.True(PeerJson.TryRead<Conflict>(sent, out var conflict));
        var passedOn = conflict.ProvenAgainst(lender)!.ForReadersOf(lender);
        Assert.True(JsonElement.DeepEquals(sent, JsonSerializer.SerializeToElement(passedOn, PeerJson.Options)));
    }

    [Fact]
    public void Two_histories_are_proof_and_what_is_sent_along_is_not_kept() =>
        Assert.Equal(
            Forked(Writer) with { ListedIn = Own.Text },
            (Forked(Writer) with { Head = new(1, 1, "junk", "junk"), ListedIn = "junk" }).ProvenAgainst(Own));

    [Theory, InlineData(0UL), InlineData(1UL)]
    public void An_honest_head_is_no_proof_whatever_fork_is_claimed(ulong fork) =>
        Assert.Null(Conflict.Of(Book("ab").Key, Book("ab").Head with { Fork = fork }).ProvenAgainst(Own));

    [Fact]
    public void Two_histories_of_a_strangers_book_prove_nothing_against_the_lender()
    {
        var other = Forked(Stranger);
        Assert.Null(other.ProvenAgainst(Own));
        Assert.Null((other with { Book = Own.Books[0].Key }).ProvenAgainst(Own));
        Assert.Null((other with { ListedIn = Listing(Stranger, Stranger).Text }).ProvenAgainst(Own));
    }

    [Fact]
    public void A_lender_does_not_escape_by_listing_another_book()
    {
        var later = Listing(Lender, Stranger);
        Assert.NotNull(Forked(Writer).ProvenAgainst(Own)!.ForReadersOf(later).ProvenAgainst(later));
    }

    [Fact]
    public void A_lender_does_not_escape_by_padding_its_signatures() =>
        Assert.NotNull(Forked(Writer, padding: 60_000).ProvenAgainst(Own));

    [Fact]
    public void Changed_claims_neither_throw_nor_prove_anything()
    {
        var claim = Conflict.Of(Book("ab").Key, Book("ab").Head with { Fork = 1 });
        var text = JsonSerializer.Serialize(claim with { Evidence = Forked(Stranger).Evidence }, PeerJson.Options);
        Gen.Select(Gen.Int[0, text.Length - 4], Gen.Int[0, 3], Gen.String[Gen.Char["019afA_-e.\"{}"], 0, 3]).ForAll(
            (at, cut, put) => !StrictJson.TryParse(text.Remove(at, cut).Insert(at, put), 65_536, out var json)
                || !PeerJson.TryRead<Conflict>(json, out var read) || read.ProvenAgainst(Own) is null,
            count: 1_000);
    }

    private static Conflict Forked(KeyPair writer, int padding = 0)
    {
        var (one, other) = (Book("abc", writer), Book("abXY", writer));
        Assert.True(SignedLog.TryRead(other, other.Head, 3, out var shown));
        shown = shown! with { Signature = (byte[])[.. shown.Signature.Span, .. new byte[padding]] };
        CoreConflict.Compare(one, 0, 3, shown, out var conflict, out _);
        return Conflict.Of(one.Key, conflict!);
    }
}
