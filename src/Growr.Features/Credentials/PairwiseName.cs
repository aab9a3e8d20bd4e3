namespace Growr.Features.Credentials;

/// <summary>A borrower's DID in a project.</summary>
/// <param name="Did">A did:key that is used nowhere else.</param>
/// <param name="ProjectKey">Key of the project.</param>
internal sealed record PairwiseName(string Did, ProjectKey ProjectKey);
