using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Features.Relays;
using Growr.Host.Tests.Support;
using Growr.Node.Outbound;

namespace Growr.Host.Tests.Features.Relays;

/// <summary>The values in nostr.json were printed by nostr-tools.</summary>
public sealed class NostrVectorTests
{
    private static readonly JsonElement Vectors = JsonElement.Parse(
        File.ReadAllText(Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Features/Relays/nostr.json")));

    private static readonly NostrKey Project = Key("project"), Investor = Key("investor");

    [Theory]
    [InlineData("AAAA"), InlineData("!?iv=!"), InlineData("AAAA?iv=AAAA")]
    [InlineData("AAAA?iv=AAAAAAAAAAAAAAAAAAAAAA==")]
    public void A_malformed_payload_of_NIP_04_is_not_read(string payload) =>
        Assert.Null(new Nip04(new byte[32]).Decrypt(payload));

    [Fact]
    public void A_secret_gives_the_npub_of_the_reference() =>
        Assert.Equal(Text("project", "npub"), Nip19.Npub(Project.Public));

    [Fact]
    public void An_event_has_the_id_of_the_reference() => Assert.Equal(Text("event", "id"),
        NostrEvent.Read(Project.Sign(1, 1767225600, [["t", "growr"]], Text("event", "content")).ToJson())?.Id);

    [Theory]
    [InlineData("content", "\"other\"")]
    [InlineData("id", "\"00\"")]
    [InlineData("sig", "\"zz\"")]
    [InlineData("pubkey", "7")]
    [InlineData("tags", "[[null],3]")]
    [InlineData("created_at", "1e99")]
    public void A_changed_event_is_not_read(string field, string value)
    {
        var one = JsonNode.Parse(Vectors.GetProperty("zapRequest").GetProperty("event").GetRawText())!;
        Assert.NotNull(NostrEvent.Read(one.ToJsonString()));
        one[field] = JsonNode.Parse(value);
        Assert.Null(NostrEvent.Read(one.ToJsonString()));
    }

    [Fact]
    public void An_event_with_the_signature_of_another_is_not_read() => Assert.Null(NostrEvent.Read(
        (Project.Sign(1, 1, [], "a") with { Signature = Project.Sign(1, 1, [], "b").Signature }).ToJson()));

    [Fact]
    public void A_text_is_encrypted_as_by_the_reference()
    {
        var (text, payload) = (Text("nip44", "plaintext"), Text("nip44", "payload"));
        var nonce = Convert.FromHexString(Text("nip44", "nonceHex"));
        Assert.Equal(payload, Nip44.Between(Project, Investor.Public).Encrypt(text, nonce));
        Assert.Equal(text, Nip44.Between(Investor, Project.Public).Decrypt(payload));
    }

    [Fact]
    public void A_changed_or_cut_payload_is_not_decrypted()
    {
        var (talk, payload) = (Nip44.Between(Investor, Project.Public), Text("nip44", "payload"));
        Assert.All(Enumerable.Range(0, payload.Length), place =>
        {
            Assert.Null(talk.Decrypt(payload[..place]));
            Assert.Null(talk.Decrypt(payload.Remove(place, 1).Insert(place, payload[place] == 'A' ? "B" : "A")));
        });
    }

    [Theory]
    [InlineData("wss://relay.example/v1", true)]
    [InlineData("ws://relay.example", false)]
    [InlineData("https://relay.example", false)]
    [InlineData("wss://user@relay.example", false)]
    [InlineData("wss://127.0.0.1", false)]
    [InlineData("wss://[::1]", false)]
    [InlineData("wss://re\ufffdlay\u200d.example", false)]
    [InlineData("relay", false)]
    public void The_text_of_a_relay_must_name_a_public_place_with_tls(string text, bool isTaken)
    {
        using var web = new OutsideWeb(isLoopbackAllowed: false);
        Assert.Equal(isTaken, RelayConnection.Address(text, web) is not null);
    }

    private static string Text(string part, string name) => Vectors.GetProperty(part).Text(name)!;

    private static NostrKey Key(string part) => NostrKey.From(Convert.FromHexString(Text(part, "secretHex")))!;
}
