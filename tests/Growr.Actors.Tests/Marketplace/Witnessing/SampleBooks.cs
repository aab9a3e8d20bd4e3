using System.Text.Json;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Marketplace.Witnessing;

internal static class SampleBooks
{
    public static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);
    public static readonly KeyPair Writer = Key(1), Lender = Key(2), Stranger = Key(3);

    public static readonly JsonElement Signed = JsonElement.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Golden", "network", "signed.json")));

    public static string Good(string name) =>
        Signed.GetProperty("good").GetProperty(name).GetProperty("jws").GetString()!;

    /// <summary>A book with one block for each letter.</summary>
    public static ICoreStore Book(string letters, KeyPair? writer = null)
    {
        writer ??= Writer;
        var manifest = Manifest.ForWriter(writer.PublicKey);
        using var storage = new MemoryCoreStorage();
        var core = storage.Open(manifest.DeriveKey());
        core.Commit(Feed.PlanAppend(core, manifest, writer, [.. letters.Select(one => new[] { (byte)one })]));
        return core;
    }

    public static OrganizationManifest Listing(KeyPair organization, KeyPair book)
    {
        var signer = new Ed25519Signer(organization);
        return new OrganizationManifest
        {
            Did = signer.Did(),
            Node = signer.Did(),
            Id = "lakeside",
            Name = "Lakeside",
            Country = "KE",
            Books = [ListedBook.Of(signer.Did(), "loans", book)],
        }.Sign(signer);
    }

    private static KeyPair Key(byte seed) => KeyPair.FromSeed([.. Enumerable.Repeat(seed, KeyPair.SeedBytes)]);
}
