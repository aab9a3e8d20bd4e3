using Growr.Actors.Identity.Dids;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Identity.Jose;

/// <summary>Signs with an Ed25519 pair, which stays owned by the caller.</summary>
/// <remarks>It asks for the pair at each signature, so a signer that is kept holds no guarded memory.</remarks>
public sealed class Ed25519Signer(PublicKey key, Func<KeyPair> pair, string? keyId) : ISigner
{
    public Ed25519Signer(KeyPair pair, string? keyId = null) : this(pair.PublicKey, () => pair, keyId) { }

    public VerificationKey Key { get; } = VerificationKey.Of(key);

    /// <summary>As given, or that of the pair's did:key.</summary>
    public string KeyId => keyId ?? DidKey.MethodIdOf(Key);

    public string Algorithm => Algorithms.EdDsa;

    public byte[] Sign(ReadOnlySpan<byte> message) => pair().Sign(message);
}
