using Growr.Actors.Identity;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Up to 64 credentials that wait for the wallet that keeps your record, oldest first. Store each one, and then send
/// `confirmCredentialStored`.
/// </summary>
[Named("waitingCredentials"), Needs(Act.ReadCreditRecord)]
internal sealed record ListWaitingCredentials : Query<IReadOnlyList<WaitingCredential>>
{
    protected override async Task<IReadOnlyList<WaitingCredential>> RunAsync(Call call) =>
        [.. (await call.Get<WaitingCredentials>().ListAsync(call)).Take(IdentityLimits.RecordCredentialsMax)];
}

/// <summary>A credential that your wallet has not stored yet.</summary>
/// <param name="Id">ID of the credential.</param>
/// <param name="Category">One of the nine kinds, such as kyc.</param>
/// <param name="Text">The credential as an SD-JWT VC, with all its claims.</param>
internal sealed record WaitingCredential(string Id, string Category, string Text)
{
    public override string ToString() => $"waiting credential {Id}";
}
