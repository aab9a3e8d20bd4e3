using Growr.Actors.Tenancy;
using Growr.Features.OpenId;

namespace Growr.Features.Credentials;

/// <summary>
/// Reads a request from a verifier outside this node, so that you see who asks for what before you answer.
/// </summary>
[Needs(Act.ReadCreditRecord), Costly]
internal sealed record ReadVCRequest(string Request) : Query<ForeignRequestView>
{
    protected override async Task<ForeignRequestView> RunAsync(Call call) =>
        ForeignRequestView.Of(
            await call.ElsewhereAsync(() => call.Get<OpenIdDesks>().Abroad.ReadRequestAsync(Request)));
}
