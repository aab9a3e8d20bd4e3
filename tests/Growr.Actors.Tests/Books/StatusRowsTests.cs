using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Status;
using Growr.Actors.Tests.Identity;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Books;

public sealed class StatusRowsTests
{
    private static readonly EntityId Id = IssuingGateway.IdOf(new TenantId("coop"));
    private static readonly EventMeta Meta = Support.Samples.Meta("coop");

    [Fact]
    public void Whoever_has_a_copy_of_the_public_book_sees_how_a_credential_stands()
    {
        var book = BookOf(Issued("a", 4711), Issued("b", 9), Issued("c", 7), Set("a", 4711, CredentialState.Revoked), Set("b", 9, CredentialState.Suspended), Set("c", 7, CredentialState.Suspended), Set("c", 7, CredentialState.Valid));
        var list = ListOf(book);
        Assert.Equal([1, 2, 0, 0], new long[] { 4711, 9, 7, 8 }.Select(index => list[index]!.Value));
        Assert.Equal((Codes.VcRevoked, "Revoked"), FailureOf(4711, new Copy(list)));
        Assert.Equal((Codes.VcSuspended, "Suspended"), FailureOf(9, new Copy(list)));
        Assert.Null(FailureOf(7, new Copy(list)));
        Assert.Equal((Codes.StatusUnavailable, "ListUnavailable"), FailureOf(7, new Copy(null)));
    }

    [Fact]
    public void Each_list_has_only_its_own_rows()
    {
        const int place = 131_072 + 5;
        var book = BookOf(Issued("a", place), Set("a", place, CredentialState.Revoked));
        Assert.Equal((0, 1), (ListOf(book)[5], ListOf(book, 1)[5]));
    }

    [Fact]
    public void A_row_says_an_index_and_a_value_and_nothing_else()
    {
        var row = Assert.Single(BookOf(Issued("a", 5), Set("a", 5, CredentialState.Revoked)).Rows(BookKeys.AllStatus));
        Assert.Equal(("s/000005", """{"index":5,"v":1,"value":1}"""), (row.Key, CanonicalText(row.Value)));
    }

    private static StatusList ListOf(BookReader book, int list = 0)
    {
        var values = new int[IdentityLimits.StatusEntries];
        foreach (var (_, row) in book.Rows(BookKeys.AllStatus))
        {
            var place = (int)row["index"]!;
            if (StatusAddress.ListOf(place) == list)
                values[StatusAddress.IndexOf(place)] = (int)row["value"]!;
        }
        return StatusList.Of(bits: 2, values);
    }

    private static (string, string)? FailureOf(long index, IStatusListSource lists)
    {
        Assert.True(SdJwtPresenter.TryPresent(Identity.Samples.Credential("kyc", statusIndex: index), [], Identity.Samples.Terms(), Vectors.Holder, out var text));
        return CredentialStatus.FailureOf(SdJwtVerifier.Verify(text, Identity.Samples.Terms(), Vectors.Dids).Credential!, lists, new KnownDids(), Identity.Samples.Now);
    }

    private static string CanonicalText(System.Text.Json.Nodes.JsonObject value) =>
        $"{{{string.Join(',', value.OrderBy(member => member.Key, StringComparer.Ordinal).Select(member => $"\"{member.Key}\":{member.Value}"))}}}";

    private static BookReader BookOf(params IIssuerEvent[] events)
    {
        var writer = new FeedWriter(KeyPair.FromSeed(new byte[32]));
        var core = new MemoryCoreStorage().Open(writer.CoreKey);
        var (fold, book) = (AllBooks.Fold(), new BookWriter(Ledger.KindOf("projects", isPublic: true), core, null));
        for (var i = 0; i < events.Length; i++) book.Add(fold.Next(Id, i + 1, events[i], i + 1)!);
        RebuildTests.Append(core, book);
        return new BookReader(core);
    }

    private static IssuerEvents.CredentialIssued Issued(string id, int index) => new(Meta, id, "kyc", "thumbprint", "tag", index, Meta.At.AddYears(2));

    private static IssuerEvents.CredentialStateSet Set(string id, int index, CredentialState state) => new(Meta, id, index, state, StatusReason.UnderReview);

    private sealed class Copy(StatusList? list) : IStatusListSource
    {
        public string? Find(string uri) => null;

        public StatusList? FindInBook(string uri, string issuer) => list;
    }
}
