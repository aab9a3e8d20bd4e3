using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Declines a borrower's request for a credential. Returns the requests that are still open.</summary>
[Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials), OnRepeat(Repeat.RunAgain)]
internal sealed record DeclineVCRequest(string Id) : Command<IReadOnlyList<CredentialWish>>
{
    protected override async Task<IReadOnlyList<CredentialWish>> RunAsync(Call call)
    {
        call.Needs(Scope.AsOwnIssuer);
        (await call.Node.Entities.Send(new IssuerCommands.DeclineWish(
            IssuingGateway.IdOf(call.OwnTenant), call.Command, call.User, Input.Id(Id)))).OrThrow();
        return await call.WishesAsync();
    }
}
