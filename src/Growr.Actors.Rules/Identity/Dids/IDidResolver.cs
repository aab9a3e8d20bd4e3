using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Identity.Dids;

/// <summary>Finds the keys of a DID without waiting: documents from the network are fetched and kept by someone else.</summary>
public interface IDidResolver
{
    /// <summary>The document, or null when it is not known. Null means that nothing this DID signed is believed.</summary>
    DidDocument? Resolve(string did);

    /// <summary>Whether two DIDs are names of one.</summary>
    bool AreOne(string did, string other) => did == other;

    /// <summary>The register that decides on a credential which a former host could have signed; else null.</summary>
    RegisterPart? RegisterOf(Jws credential) => null;
}
