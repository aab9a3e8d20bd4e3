using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Signs the agreement with this hash as the borrower: with your PIN, or with a signature of your own wallet.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="ContractHash">`hash` of the document that was read: SHA-256 in lower-case hex.</param>
/// <param name="Pin">The PIN, 4 to 6 digits.</param>
/// <param name="Signature">Instead of the PIN: a detached JWS over the agreement (RFC 7515, appendix F), signed with
/// the did:key of your own wallet.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SignLoan(LoanKey Key, string ContractHash, string? Pin = null, string? Signature = null)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        var loan = await call.LoanAsync(Key);
        Input.Either(Pin, Signature);
        var agreement = await call.AgreementAsync(loan);
        if (loan.Signature is null && ContractHash != agreement.Hash)
            throw BorrowerSigning.NotCurrent;
        await LoanTrial.RequireSignableAsync(call, Key);
        var kept = loan.Signature is { } before ? call.Node.Documents.Find(call.Tenant, before.ContractHash) : null;
        var method = await BorrowerSigning.ProveAsync(call, kept?.Content ?? agreement.Content, Pin, Signature);
        if (loan.Status == LoanStatus.Approved && ContractHash == agreement.Hash)
            await BorrowerSigning.KeepAsync(call, loan, agreement, loan.Signature is null ? Signature : null);
        return await call.ChangeAsync(
            new LoanCommands.Sign(call.IdOf(Key), call.Command, call.ActorAs(loan.UserDid), ContractHash, method));
    }
}
