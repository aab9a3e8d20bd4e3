using System.CommandLine;
using System.Globalization;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Host.Cli;
using Growr.Node.Documents;
using Growr.Node.Running;

namespace Growr.Host.Commands;

/// <summary><c>growr document verify</c>: who signed these bytes. Takes no node, and a network only for the keys of a did:web that is not given.</summary>
internal static class VerifyCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var file = new Argument<string>("FILE") { Description = "The document, exactly as it was signed." };
        var signatures = new Option<string[]>("--signature") { Description = "A detached signature (JWS, as in "
            + "RFC 7515 appendix F or RFC 7797); can be repeated.", HelpName = "FILE", Required = true };
        var keys = new Option<string[]>("--key") { Description = "DID that must have signed, a did:key or did:web; can "
            + "be repeated. Other signers are refused.", HelpName = "DID" };
        var documents = new Option<string[]>("--did-document") { Description = "DID document (did.json) of a did:web "
            + "that signed, so that it is not fetched; can be repeated.", HelpName = "FILE" };
        var loopback = new Option<bool>("--ask-loopback") { Description = "For tests: the document of a did:web may be "
            + "on this machine, without TLS." };
        var json = new Option<bool>("--json") { Description = "Print one JSON object, for programs." };
        var command = new Command("verify", "Check who signed a document.") { file, signatures, keys, documents, loopback, json };
        command.SetAction(async (arguments, _) =>
        {
            using var signers = new SignerKeys([.. (arguments.GetValue(documents) ?? []).Select(path => SignerKeys.Read(path, GivenFile.Text(path, IdentityLimits.DidDocumentBytesMax)))], arguments.GetValue(loopback));
            return await RunAsync(arguments.GetValue(file)!, arguments.GetValue(signatures)!, arguments.GetValue(keys) ?? [], signers, new Output(output, errors, arguments.GetValue(json)));
        });
        return command;
    }

    private static async Task<int> RunAsync(string path, string[] signatures, string[] wanted, SignerKeys signers, Output print)
    {
        foreach (var did in wanted)
            if (!DidKey.TryParse(did, out _) && !DidWeb.TryPlace(did, out var _))
                throw new UserError($"\"{did}\" is not a did:key that can sign, nor a did:web. Write one such as "
                    + "did:web:loans.example.org.", UserError.Usage);
        var document = GivenFile.Bytes(path);
        var found = signatures.Select(file => (File: file, Signature: Parse(file))).ToList();
        // First who it is: no stranger's place is asked for his keys.
        if (wanted.Length > 0)
        {
            if (found.FirstOrDefault(one => !wanted.Contains(one.Signature.Did)) is { File: { } strange, Signature: var stranger })
                throw new UserError($"{strange} was signed by {stranger.Did}, which is not one of those given with "
                    + "--key.");
            if (wanted.FirstOrDefault(did => found.All(one => one.Signature.Did != did)) is { } missing) throw new UserError($"{missing} has not signed {path}.");
        }
        var signed = new List<SignedBy>();
        foreach (var (file, signature) in found)
        {
            if (!signature.IsSignedBy(await signers.FindAsync(file, signature), document))
                throw new UserError($"{file} does not match {path}: the document was changed, it is a different one, "
                    + $"or {signature.Did} did not sign it.");
            signed.Add(new SignedBy(file, signature.Did, signature.KeyId, signature.Algorithm, signature.SignedAt));
        }
        var hash = SignableDocument.HashOf(document);
        if (print.IsJson) print.Json(new { file = path, sha256 = hash, signatures = signed });
        print.Say($"{path} has not changed since it was signed. SHA-256: {hash}");
        print.Table("Signatures", ["signer", "claimed time"], signed.Select(one => (string[])[one.Did,
            one.SignedAt?.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture) ?? "-"]));
        if (!print.IsJson && wanted.Length == 0)
            print.Say("A signature does not show who owns a key. Compare the signers with those you expect, or give "
                + "them with --key.");
        return 0;
    }

    private static DetachedJws Parse(string file) =>
        DetachedJws.TryParse(System.Text.Encoding.UTF8.GetString(GivenFile.Text(file, IdentityLimits.DetachedCharsMax)).Trim(), out var signature)
            ? signature
            : throw new UserError($"{file} does not contain a detached signature: a JWS header with EdDSA or ES256 and "
                + "a kid, two dots, and the signature.");

    private sealed record SignedBy(string File, string Did, string KeyId, string Algorithm, DateTimeOffset? SignedAt);
}
