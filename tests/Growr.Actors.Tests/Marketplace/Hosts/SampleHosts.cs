using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Tests.Marketplace.Hosts;

/// <summary>Nodes and books by their numbers. The rules of hosts check no signature.</summary>
internal static class SampleHosts
{
    private static readonly string[] Dids = [.. Enumerable.Range(0, 64).Select(number =>
        new Ed25519Signer(KeyPair.FromSeed(Bytes(number))).Did())];

    /// <summary>Two witnesses.</summary>
    public const int W = 62, V = 63;

    public static string NodeOf(int number) => Dids[number];

    public static string Book(int number) => new CoreKey(Bytes(number)).ToId();

    /// <summary>The lender at a host, by default with the book of that host's number.</summary>
    public static OrganizationManifest At(int host, bool saysMoved = false, params int[] books) => new()
    {
        Did = "lender",
        Node = NodeOf(host),
        Id = "lender",
        Name = "Hill",
        Country = "KE",
        MovedAt = saysMoved ? 1 : null,
        Books = [.. books.DefaultIfEmpty(host).Select(book => new ListedBook("loans", new(Bytes(book)), default, ""))],
    };

    public static Cosignature Names(int witness, int? host, DateTimeOffset at) =>
        new(NodeOf(witness), at.ToUnixTimeSeconds(), "lender", []) { Node = host is { } one ? NodeOf(one) : null };

    private static byte[] Bytes(int number) => [.. BitConverter.GetBytes(number), .. new byte[28]];
}
