using System.Security.Cryptography;
using Growr.Actors.Identity.Jose;
using Growr.Hypercore.Crypto;

namespace Growr.Host.Demo;

/// <summary>
/// A borrower of the story: a key that only this process knows, and a wallet of credentials bound to it.
/// </summary>
internal sealed class Person : IDisposable
{
    private readonly byte[] _seed = RandomNumberGenerator.GetBytes(KeyPair.SeedBytes);
    private readonly KeyPair _keys;

    public Person(string name)
    {
        Name = name;
        _keys = KeyPair.FromSeed(_seed);
        Signer = new Ed25519Signer(_keys);
    }

    /// <summary>Their account has it encrypted; no book or log line has it.</summary>
    public string Name { get; }

    public ISigner Signer { get; }

    public List<string> Wallet { get; } = [];

    public void Dispose()
    {
        _keys.Dispose();
        CryptographicOperations.ZeroMemory(_seed);
    }
}
