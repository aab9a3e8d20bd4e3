using System.Buffers.Text;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Tests.Marketplace;

/// <summary>The vectors are made by Golden/network/make.mjs.</summary>
public sealed class ManifestTests : IDisposable
{
    private static readonly JsonElement Vectors =
        JsonElement.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Golden/network/signed.json")));
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(Vectors.Whole("now")!.Value);

    private readonly Corestore _lender = new(Enumerable.Repeat((byte)1, 32).ToArray());

    public void Dispose() => _lender.Dispose();

    [Fact]
    public void The_manifests_of_the_vectors_are_read_and_fit_together()
    {
        Assert.True(NodeManifest.TryRead(Good("node"), "example", Now, out var node));
        Assert.True(OrganizationManifest.TryRead(Good("organization"), out var organization));

        Assert.Equal(Signer("node-did").Did(), node.Did);
        Assert.Equal([new NodePeer(Pair("identity").PublicKey, "loans.lakeside.example:49737", true)], node.Peers);
        Assert.Equal((node.Did, node.Organizations), (organization.Node, OrganizationSet.Of([organization.Text])));
        Assert.Equal(
            ListedBook.Of(organization.Did, "loans", Pair("books/lakeside/loans/public")), organization.Book("loans"));
        Assert.Equal(Vectors.GetProperty("topic").Text("key"), NodeManifest.TopicOf("example").ToHex());
    }

    [Fact]
    public void We_write_the_fields_of_the_vectors()
    {
        var node = NodeManifest.ReadStored(Good("node")).Sign(Signer("node-did"), Now);
        var organization = OrganizationManifest.ReadStored(Good("organization")).Sign(Signer("did/lakeside"));

        foreach (var (theirs, ours) in new[] { (Good("node"), node.Text), (Good("organization"), organization.Text) })
            Assert.All([0, 1], part => Assert.True(JsonNode.DeepEquals(Part(theirs, part), Part(ours, part))));
    }

    [Fact]
    public void An_unknown_field_and_a_clock_that_is_a_little_ahead_are_taken_unchanged() =>
        Assert.All(Vectors.GetProperty("alsoGood").EnumerateArray().Select(one => one.Text("jws")!), text =>
            Assert.Equal(text, NodeManifest.TryRead(text, "example", Now, out var read) ? read.Text : null));

    [Fact]
    public void What_the_vectors_refuse_is_refused() =>
        Assert.All(Vectors.GetProperty("refused").EnumerateArray(), one => Assert.False(
            NodeManifest.TryRead(one.Text("jws")!, "example", Now, out _)
                || OrganizationManifest.TryRead(one.Text("jws")!, out _),
            one.Text("why")));

    [Fact]
    public void A_manifest_is_renewed_after_seven_days_with_a_number_above_all_that_were_seen()
    {
        var node = NodeManifest.ReadStored(Good("node"));

        Assert.Equal([true, false, false, true], new[] { -1, 0, 6.9, 7 }.Select(days => node.IsDue(Now.AddDays(days))));
        Assert.Equal(node.Seq + 1, node.Sign(Signer("node-did"), Now.AddDays(-1), node.Seq).Seq);
    }

    [Fact]
    public void A_manifest_that_is_too_long_or_has_too_many_peers_is_refused()
    {
        var node = NodeManifest.ReadStored(Good("node"));
        NodeManifest[] wrong =
        [
            node with { Release = new string('1', NodeManifest.CharsMax) },
            node with { Peers = [.. Enumerable.Repeat(node.Peers[0], 9)] },
            node with { Organizations = node.Organizations with { Count = 1_001 } },
        ];

        Assert.All(wrong, one => Assert.False(NodeManifest.TryRead(one.Sign(Signer("node-did"), Now).Text, out _)));
    }

    [Fact]
    public void An_organization_cannot_put_its_own_signer_beside_the_key_of_another_book()
    {
        var own = OrganizationManifest.ReadStored(Good("organization"));
        var claimed = own with { Books = [own.Books[0] with { Key = NodeManifest.TopicOf("any other key") }] };

        Assert.False(OrganizationManifest.TryRead(claimed.Sign(Signer("did/lakeside")).Text, out _));
    }

    [Theory, Slow]
    [InlineData("node", "node-did")]
    [InlineData("organization", "did/lakeside")]
    public void Any_value_in_any_signed_field_is_refused_or_safe_to_use(string form, string key)
    {
        var signer = Signer(key);
        var values = Gen.OneOf("null", "[]", "[null]", "{}", "[{}]", "-1", "1e400", "9223372036854775807", "0.5",
            "true", "\"\"", "\"a\\u0000\"", "\"a\\n\\u202e\"", "\"did:key:z\"");
        Gen.Select(Gen.Int[0, 999], values).ForAll((place, value) =>
        {
            var payload = Part(Good(form), 1);
            var fields = Below(payload).ToList();
            fields[place % fields.Count].ReplaceWith(JsonNode.Parse(value));
            var text = Jws.Sign(Part(Good(form), 0), payload, signer);

            var name = NodeManifest.TryRead(text, "example", Now, out _) ? NodeManifest.ReadStored(text).Name
                : OrganizationManifest.TryRead(text, out _) ? OrganizationManifest.ReadStored(text).Name : "";
            Assert.DoesNotContain(name, TypedText.IsControl);
        }, count: 1_000);
    }

    [Fact]
    public void A_manifest_with_any_character_changed_is_refused() =>
        Gen.Select(Gen.Int[0, Good("node").Length - 1], Gen.Char['\0', '\u0100']).ForAll((place, letter) =>
        {
            var text = Good("node").Remove(place, 1).Insert(place, $"{letter}");
            Assert.Equal(text == Good("node"), NodeManifest.TryRead(text, out _));
        }, count: 1_000);

    [Theory]
    [InlineData("example.org:49737", true)]
    [InlineData("[2001:db8::1]:1", true)]
    [InlineData("2001:db8::1:1", false)]
    [InlineData("example.org", false)]
    [InlineData("example.org:0", false)]
    [InlineData("example.org:65536", false)]
    [InlineData("https://example.org:1", false)]
    [InlineData("a b:1", false)]
    public void An_address_is_a_host_and_a_port(string text, bool isOne) =>
        Assert.Equal(isOne ? text : null, HostAddress.TryParse(text, out var read) ? HostAddress.Format(read) : null);

    [Theory]
    [InlineData("203.0.113.7", "::ffff:203.0.113.200", true)]
    [InlineData("203.0.113.7", "203.0.114.7", false)]
    [InlineData("2001:db8:1:1::1", "2001:db8:1:2::2", true)]
    [InlineData("2001:db8:1::1", "2001:db8:2::1", false)]
    public void Addresses_of_one_site_are_one_block(string one, string other, bool isSame) => Assert.Equal(
        isSame, HostAddress.BlockOf(IPAddress.Parse(one), 24) == HostAddress.BlockOf(IPAddress.Parse(other), 24));

    private static string Good(string name) => Vectors.GetProperty("good").GetProperty(name).Text("jws")!;

    private static JsonObject Part(string text, int index) =>
        JsonNode.Parse(Base64Url.DecodeFromChars(text.Split('.')[index]))!.AsObject();

    private static IEnumerable<JsonNode> Below(JsonNode node) =>
        ((node as JsonObject)?.Select(field => field.Value) ?? node as JsonArray ?? [])
        .SelectMany(child => Below(child!).Prepend(child!));

    private KeyPair Pair(string name) => _lender.DeriveKeyPair(Corestore.RootNamespace, name);

    private Ed25519Signer Signer(string name) => new(Pair(name));
}
