using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>One of your credentials, with its claims; null if there is none with this ID.</summary>
[Needs(Act.ReadCreditRecord)]
internal sealed record GetVCDetails(string Id) : Query<CredentialDetails?>
{
    protected override async Task<CredentialDetails?> RunAsync(Call call)
    {
        using var opened = await call.Get<Borrowers>().OpenOwnAsync(call);
        return opened.Credentials.FirstOrDefault(one => one.Id == Id) is { } held
            ? new CredentialDetails(CredentialView.Of(held, call), held.Content.CategoryClaims())
            : null;
    }
}
