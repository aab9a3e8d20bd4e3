namespace Growr.Features.Network.Witnessing;

/// <summary>The whole status list of an issuer of this node, or of one whose witness it is.</summary>
/// <param name="Issuer">The DID in the credential.</param>
/// <param name="Uri">The address in the credential. A witness has no credential, and leaves it out.</param>
[Named("getStatusList")]
internal sealed record HandStatusList(string Issuer, string? Uri = null) : PeerCall<StatusToken>
{
    protected override async Task<StatusToken> RunAsync(Call call) => new(
        (call.Node.Identities.OrganizationOf(Issuer) is { } own
            ? await call.Get<OwnStatusLists>().SignAsync(own, Issuer, Uri)
            : await call.Get<WitnessedLists>().FindAsync(Issuer, Uri))
        ?? throw RefusedError.NotFound("There is no such issuer, or it has not published this."));

    /// <returns>Null if the peer refuses.</returns>
    public async Task<string?> AskAsync(NodeVisit visit)
    {
        try
        {
            return (await visit.CallAsync<StatusToken>("getStatusList", this)).Token;
        }
        catch (RefusedError)
        {
            return null;
        }
    }
}

internal sealed record StatusToken(string? Token = null);
