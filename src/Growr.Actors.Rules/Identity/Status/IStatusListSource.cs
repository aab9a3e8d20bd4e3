using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Issuing;

namespace Growr.Actors.Identity.Status;

/// <summary>Gives the newest status list token kept for an address, without waiting. Null means unavailable: the check fails closed.</summary>
public interface IStatusListSource
{
    string? Find(string uri);

    /// <summary>The same for one issuer. Issuers without a public URL can name the same address.</summary>
    string? Find(string uri, string issuer) => Find(uri);

    /// <summary>The stored list of an issuer on this node, for when its address gives none; otherwise null.</summary>
    StatusList? FindInBook(string uri, string issuer) => null;

    /// <summary>The register that replaces a list which a former host could have signed; otherwise null.</summary>
    RegisterPart? RegisterOf(string issuer, StatusReference status) => null;
}
