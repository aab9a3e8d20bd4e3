using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Confirms a delivery with the borrower's code.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="ServiceKey">The delivery: its key in `services` of the loan.</param>
/// <param name="Otp">The one-time code that was sent.</param>
[Needs(Act.CollectCash), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmService(LoanKey Key, ServiceKey ServiceKey, string Otp) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var by = call.ActorAs((await call.LoanAsync(Key)).UserDid);
        var method = call.Scope == Scope.Confirming ? ServiceConfirmation.BorrowerCode : ServiceConfirmation.AgentCode;
        (await call.Node.Lending.ConfirmService(call.IdOf(Key), call.Command, by, ServiceKey, Input.Code(Otp), method))
            .OrThrow();
        call.Get<PendingCodes>().Forget(ServiceKey.Value);
        return await call.ShownAsync(Key);
    }
}
