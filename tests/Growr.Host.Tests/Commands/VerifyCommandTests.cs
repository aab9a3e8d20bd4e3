using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Tests.Commands;

public sealed class VerifyCommandTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly byte[] _document = DocumentSamples.Agreement().Content;
    private readonly string _path;
    private string _served = "";
    private int _asked;

    public VerifyCommandTests() => File.WriteAllBytes(_path = Path.Combine(_folder.Path, "agreement.pdf"), _document);

    [Fact]
    public async Task Every_party_that_signed_is_named()
    {
        var (lender, borrower) = (Signed("lender.jws", DocumentSamples.Lender), Signed("borrower.jws", DocumentSamples.Borrower));
        var told = (await InProcess.RunAsync("document", "verify", _path, "--signature", lender, "--signature", borrower, "--json")).Json;
        Assert.Equal(DocumentSamples.Agreement().Hash, told.GetProperty("sha256").GetString());
        Assert.Equal([DocumentSamples.Lender.Did(), DocumentSamples.Borrower.Did()], told.GetProperty("signatures").EnumerateArray().Select(one => one.GetProperty("did").GetString()));
        var said = await InProcess.RunAsync("document", "verify", _path, "--signature", lender, "--key", DocumentSamples.Lender.Did());
        Assert.Equal((0, 0), (said.ExitCode, said.Errors.Length));
        Assert.Contains(said.Output, line => line.Contains("has not changed since it was signed", StringComparison.Ordinal));
        Assert.Contains(said.Output, line => line.Contains(DocumentSamples.Lender.Did(), StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_changed_document_is_told()
    {
        var signature = Signed("lender.jws", DocumentSamples.Lender);
        _document[^20] ^= 1;
        await File.WriteAllBytesAsync(_path, _document, TestContext.Current.CancellationToken);
        await FailsAsync("does not match", signature);
    }

    [Fact]
    public async Task Who_was_not_to_sign_or_did_not_is_told()
    {
        var signature = Signed("lender.jws", DocumentSamples.Lender);
        await FailsAsync("which is not one of those given with --key", signature, "--key", DocumentSamples.Borrower.Did());
        await FailsAsync($"{DocumentSamples.Borrower.Did()} has not signed", signature, "--key", DocumentSamples.Lender.Did(), "--key", DocumentSamples.Borrower.Did());
    }

    [Theory]
    [InlineData("", "does not contain a detached signature")]
    [InlineData("a..b", "does not contain a detached signature")]
    [InlineData("{}", "does not contain a detached signature")]
    [InlineData("eyJhbGciOiJub25lIn0..", "does not contain a detached signature")]
    public async Task A_file_that_is_no_signature_is_told(string text, string says) => await FailsAsync(says, _folder.Write("x.jws", text));

    [Fact]
    public async Task A_key_that_its_name_does_not_hold_is_told()
    {
        await FailsAsync("Only the keys of a did:key or did:web can be", Signed("other.jws", Named("did:example:ahero#key-1")));
        await FailsAsync("which is not a key of did:key:", Signed("key.jws", Named(DocumentSamples.Lender.Did() + "#key-1")));
    }

    [Fact]
    public async Task A_file_that_is_not_there_or_too_large_is_told()
    {
        await FailsAsync("There is no file", Path.Combine(_folder.Path, "none.jws"));
        await FailsAsync("is a folder", _folder.Path);
        await FailsAsync("too large", _folder.Write("large.jws", new string('a', 5_000)));
    }

    [Fact]
    public async Task The_key_of_a_did_web_is_read_at_its_place_or_from_a_file()
    {
        await using var place = await PlaceAsync();
        var did = $"did:web:localhost%3A{new Uri(place.Urls.First()).Port}:orgs:ahero";
        var (signer, before) = (Named($"{did}#key-2"), Named($"{did}#key-1"));
        _served = Jws.Compact(new DidDocument(did,
        [
            new VerificationMethod(before.KeyId, before.Key, DocumentSamples.SignedAt, IsForAssertions: true),
            new VerificationMethod(signer.KeyId, signer.Key, null, IsForAssertions: true),
        ]).ToJson("https://ahero.example"));
        var signature = Signed("web.jws", signer);

        var told = (await InProcess.RunAsync("document", "verify", _path, "--signature", signature, "--key", did, "--ask-loopback", "--json")).Json;
        Assert.Equal([did], told.GetProperty("signatures").EnumerateArray().Select(one => one.GetProperty("did").GetString()));
        await FailsAsync("was no longer one at that time", Signed("retired.jws", before), "--ask-loopback");
        await FailsAsync("does not match", Signed("stranger.jws", new Ed25519Signer(KeyPair.FromSeed([.. Enumerable.Repeat((byte)7, 32)]), signer.KeyId)), "--ask-loopback");

        // Without a network, and never on this machine unless told.
        await FailsAsync("give it with --did-document", signature);
        var document = _folder.Write("did.json", _served);
        Assert.Equal(0, (await InProcess.RunAsync("document", "verify", _path, "--signature", signature, "--did-document", document)).ExitCode);
        await FailsAsync("is not a DID document", signature, "--did-document", signature);
    }

    [Fact]
    public async Task A_document_gives_a_did_key_no_other_key()
    {
        var (lender, forger) = (DocumentSamples.Lender.Did(), Named($"{DocumentSamples.Lender.Did()}#key-1"));
        var document = _folder.Write("did.json", Jws.Compact(new DidDocument(lender, [new VerificationMethod(forger.KeyId, forger.Key, null, IsForAssertions: true)]).ToJson("https://ahero.example")));
        await FailsAsync("which is not a key of did:key:", Signed("forged.jws", forger), "--key", lender, "--did-document", document);
    }

    [Fact]
    public async Task No_place_is_asked_for_the_keys_of_a_stranger()
    {
        await using var place = await PlaceAsync();
        var stranger = Named($"did:web:localhost%3A{new Uri(place.Urls.First()).Port}#key-1");
        await FailsAsync("which is not one of those given with --key", Signed("stranger.jws", stranger), "--key", DocumentSamples.Lender.Did(), "--ask-loopback");
        Assert.Equal(0, _asked);
    }

    public void Dispose() => _folder.Dispose();

    private static Ed25519Signer Named(string keyId) => new(KeyPair.FromSeed(new byte[32]), keyId);

    /// <summary>Serves the document of an organization.</summary>
    private async Task<WebApplication> PlaceAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var place = builder.Build();
        place.Urls.Add("http://127.0.0.1:0");
        place.Run(http =>
        {
            _asked++;
            return http.Request.Path == "/orgs/ahero/did.json" ? http.Response.WriteAsync(_served) : Task.CompletedTask;
        });
        await place.StartAsync();
        return place;
    }

    private string Signed(string name, ISigner signer) => _folder.Write(name, DetachedJws.Sign(_document, DocumentSamples.SignedAt, signer) + "\n");

    private async Task FailsAsync(string says, string signature, params string[] more) => Assert.Contains(
        says, (await InProcess.RunAsync(["document", "verify", _path, "--signature", signature, .. more])).Error(UserError.Failure), StringComparison.Ordinal);
}
