using System.Text.Json.Serialization;

namespace Growr.Features.Network.Witnessing;

/// <summary>The whole status list of an issuer of this node, or of one whose witness it is.</summary>
/// <remarks>
/// Released witnesses take a list of at most 64 KiB, so a full list is followed by another instead of growing.
/// </remarks>
/// <param name="Issuer">The DID in the credential.</param>
/// <param name="Uri">The address in the credential. A witness has no credential, and leaves it out.</param>
[Named("getStatusList")]
internal sealed record HandStatusList(string Issuer, string? Uri = null) : PeerCall<StatusToken>
{
    protected override async Task<StatusToken> RunAsync(Call call)
    {
        if (call.Node.Identities.OrganizationOf(Issuer) is not { } own)
            return new(await call.Get<WitnessedLists>().FindAsync(Issuer, Uri) ?? throw Unknown);
        var lists = call.Get<OwnStatusLists>();
        return new(await lists.SignAsync(own, Issuer, Uri) ?? throw Unknown)
        {
            Further = Uri is null && lists.FurtherOf(own, Issuer) is [_, ..] further ? further : null,
        };
    }

    private static RefusedError Unknown =>
        RefusedError.NotFound("There is no such issuer, or it has not published this.");

    /// <returns>Null if the peer refuses.</returns>
    public async Task<StatusToken?> AskAsync(NodeVisit visit)
    {
        try
        {
            return await visit.CallAsync<StatusToken>("getStatusList", this);
        }
        catch (RefusedError)
        {
            return null;
        }
    }
}

internal sealed record StatusToken(string? Token = null)
{
    /// <summary>For a witness: the addresses of the issuer's newest further lists.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Further { get; init; }
}
