using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>Your credentials, without their claims.</summary>
[Needs(Act.ReadCreditRecord)]
internal sealed record ListVC : Query<IReadOnlyList<CredentialView>>
{
    protected override async Task<IReadOnlyList<CredentialView>> RunAsync(Call call)
    {
        await call.Get<CreditHistories>().TryUpdateAsync((await call.Get<Borrowers>().OwnAsync(call)).Id, isLook: true);
        using var opened = await call.Get<Borrowers>().OpenOwnAsync(call);
        var known = call.Node.Verifiers.For(call.Tenant);
        await known.LearnAsync(call.Tenant, opened.Credentials);
        return [.. opened.Credentials.Select(held => CredentialView.Of(held, call, known))];
    }
}
