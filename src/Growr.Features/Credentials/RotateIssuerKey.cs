using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Makes a new key for the credentials that your organization issues, and returns its ID. Credentials signed before
/// stay valid.
/// </summary>
[Needs(Act.IssueCredentials), OnRepeat(Repeat.RunAgain)]
internal sealed record RotateIssuerKey : Command<string>
{
    protected override async Task<string> RunAsync(Call call)
    {
        call.NeedsIssuer();
        if (call.Node.Identities.WebNameOf(call.Tenant) is null)
            throw new RefusedError(Codes.IllegalState, "This organization's DID is its key, so the key cannot change. "
                + "It can once the node's operator has set --public-url to a domain name, not an IP address.");
        (await call.Node.Issuers.RotateKeyAsync(call.Tenant, call.Command, call.User)).OrThrow();
        return call.Node.Identities.IssuerOf(call.Tenant, call.Now).KeyId;
    }
}
