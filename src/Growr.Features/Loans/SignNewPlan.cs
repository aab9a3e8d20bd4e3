using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Signs the new plan that waits as `planOffer`, as the borrower: with your PIN, or with a signature of your own
/// wallet. The plan begins today.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="ContractHash">`hash` of today's `newPlanAgreement`: SHA-256 in lower-case hex.</param>
/// <param name="Pin">The PIN, 4 to 6 digits.</param>
/// <param name="Signature">Instead of the PIN: a detached JWS over the paper (RFC 7515, appendix F), signed with the
/// did:key of your own wallet.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SignNewPlan(LoanKey Key, string ContractHash, string? Pin = null, string? Signature = null)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        var loan = await call.LoanAsync(Key);
        Input.Either(Pin, Signature);
        var paper = call.NewPlanAgreementOf(loan);
        // Without an offer the loan answers a repeat as the first time, and refuses anything else.
        if (paper is not null)
        {
            if (ContractHash != paper.Hash)
                throw BorrowerSigning.NotCurrent;
            await LoanTrial.RequireSignableAsync(call, Key);
            await BorrowerSigning.ProveAsync(call, paper.Content, Pin, Signature);
            await BorrowerSigning.KeepAsync(call, loan, paper, Signature);
        }
        return await call.ChangeAsync(new LoanCommands.SignPlan(
            call.IdOf(Key), call.Command, call.ActorAs(loan.UserDid), loan.PlanOffer?.On ?? await call.TodayAsync(),
            ContractHash, Signature is null ? SignatureMethod.Pin : SignatureMethod.Key,
            loan.PlanOffer?.OutstandingAmount));
    }
}
