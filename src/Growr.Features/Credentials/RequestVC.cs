using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Asks your organization for a credential. Returns all your open requests.</summary>
[Needs(Act.IssueCredentials), OnRepeat(Repeat.RunAgain)]
internal sealed record RequestVC(string Category) : Command<IReadOnlyList<CredentialWish>>
{
    protected override async Task<IReadOnlyList<CredentialWish>> RunAsync(Call call)
    {
        call.Needs(Scope.Requesting);
        (await call.Node.Entities.Send(new IssuerCommands.AskForCredential(
            IssuingGateway.IdOf(call.OwnTenant), call.Command, call.User, call.NewId("wish"), Category))).OrThrow();
        return await call.WishesAsync();
    }
}
