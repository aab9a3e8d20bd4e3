using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Credentials;

/// <summary>Your credentials, without their claims.</summary>
[Needs(Act.ReadCreditRecord)]
internal sealed record ListVC : Query<IReadOnlyList<CredentialView>>
{
    protected override async Task<IReadOnlyList<CredentialView>> RunAsync(Call call)
    {
        await call.Desks.Histories.TryUpdateAsync((await call.Desks.Borrowers.OwnAsync(call)).Id, isLook: true);
        using var opened = await call.Desks.Borrowers.OpenOwnAsync(call);
        await call.Node.Verifiers.LearnAsync(call.Tenant, opened.Credentials);
        return [.. opened.Credentials.Select(held => CredentialView.Of(held, call.Node))];
    }
}
