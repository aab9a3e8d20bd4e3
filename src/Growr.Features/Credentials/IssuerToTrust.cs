using System.Collections.Immutable;
using Growr.Actors.Projects;

namespace Growr.Features.Credentials;

/// <summary>What to accept from an issuer.</summary>
internal sealed record IssuerToTrust
{
    /// <summary>DID of the issuer.</summary>
    public required string Did { get; init; }

    /// <summary>Kinds of credentials to accept, such as kyc; none to stop trusting the issuer.</summary>
    public required ImmutableArray<string> Categories { get; init; }

    /// <summary>How much the issuer is trusted; by default LOCAL.</summary>
    public IssuerLevel Level { get; init; } = IssuerLevel.Local;

    /// <summary>
    /// Accept only credentials that were issued from this time on. By default it stays as it is, and for a new issuer
    /// it is the start of today.
    /// </summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>When the trust ends; by default never.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Keys of the projects in which it counts; by default all.</summary>
    public ImmutableArray<ProjectKey> Projects { get; init; } = [];
}
