using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Enters a delivery for a loan. The borrower gets a code by text message to confirm it, and sees it under `myCodes`.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Service">What was delivered, 1 to 60 characters.</param>
/// <param name="Quantity">Number of items, at least 1.</param>
/// <param name="EvidenceHash">SHA-256 of a photo or a delivery note, in lower-case hex.</param>
[Needs(Act.CollectCash), OnRepeat(Repeat.RunAgain)]
internal sealed record RequestServiceOtp(LoanKey Key, string Service, int Quantity, string? EvidenceHash = null)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        await call.LoanAsync(Key);
        Input.Plain(Service);
        var delivery = new ServiceKey(call.NewId("service"));
        var sent = await call.Node.Lending.RequestService(
            call.IdOf(Key), call.Command, call.User, delivery, Service, Quantity, EvidenceHash);
        sent.Reply.OrThrow();
        var loan = await call.ShownAsync(Key);
        if (loan.Services.FirstOrDefault(one => one.Key == delivery) is not { Status: ServiceStatus.Waiting } waiting)
            return loan;
        var code = new WaitingCode(CodePurpose.ServiceReceived, Key, delivery.Value, sent.Code!, waiting.CodeExpiresAt);
        await BorrowerCodes.GiveAsync(call, loan, code with { Service = waiting.Service });
        return loan;
    }
}
