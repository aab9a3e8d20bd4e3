using Growr.Actors.Identity;
using Growr.Actors.Tenancy;

namespace Growr.Features.OpenId;

/// <summary>The result of asking your wallet; null until it has answered, and after the request has expired.</summary>
[Named("walletAnswer"), Needs(Act.ApplyForLoans)]
internal sealed record GetWalletAnswer(string RequestId) : Query<VerificationResult?>
{
    protected override Task<VerificationResult?> RunAsync(Call call) =>
        call.Get<OpenIdDesks>()
            .Wallets.ResultAsync(PresentationGateway.IdOf(call.Tenant, Input.Id(RequestId)), call.User);
}
