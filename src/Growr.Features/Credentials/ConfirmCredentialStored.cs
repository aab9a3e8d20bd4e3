using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Confirms that your wallet has stored one of `waitingCredentials`. The node deletes its copy, and ends the credential
/// that this one renews.
/// </summary>
/// <param name="Id">ID of the credential.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record ConfirmCredentialStored(string Id) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var waiting = call.Get<WaitingCredentials>();
        var stored = (await waiting.ListAsync(call)).FirstOrDefault(credential => credential.Id == Id)
            ?? throw RefusedError.NotFound("This record has no credential with this ID.");
        if (!HeldCredential.TryRead(stored.Text, out var held))
            throw new InvalidOperationException($"{Id} cannot be read.");
        (await call.Node.Issuing.EndFormerAsync(new()
        {
            Tenant = call.Tenant,
            CommandId = call.Command,
            By = call.User,
            CredentialId = Id,
            Category = held.Category,
            Claims = held.Content.CategoryClaims(),
            Person = call.User,
            Holder = held.Content.Holder,
        })).OrThrow();
        await waiting.DeleteAsync(call.User, Id);
        return true;
    }
}
