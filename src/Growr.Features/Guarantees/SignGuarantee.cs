using Growr.Actors.Identity.Jose;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Signs a guarantee, or its new plan, as the guarantor. With a card it counts once an admin has confirmed it.
/// FORBIDDEN within a day of a PIN reset, LIMIT_EXCEEDED above your `guaranteeLimit`, and NOT_ELIGIBLE for your own
/// loan or while you are in default.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee.</param>
/// <param name="ContractHash">`hash` of the `guaranteePaper` that was read.</param>
/// <param name="Pin">The PIN, 4 to 6 digits.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SignGuarantee(LoanKey LoanKey, int Number, string ContractHash, string Pin)
    : Command<GuaranteeShown>
{
    // Under her lock, two signatures cannot both fit into her limit, and her erasure finds this one.
    protected override Task<GuaranteeShown> RunAsync(Call call) =>
        call.Get<ApplicantLocks>().RunAsync([call.User.Value], () => SignAsync(call));

    private async Task<GuaranteeShown> SignAsync(Call call)
    {
        var given = await call.OwnGuaranteeAsync(LoanKey, Number);
        var sign = new GuaranteeCommands.SignGuarantee(call.IdOf(LoanKey), call.Command, Guaranteeing.Guarantor, Number,
            ContractHash, given.Guarantee.ToSign, IsByCard: false);
        // The loan answers a repeat as the first time, and refuses anything else.
        if (sign.Plan is null)
            return await call.ChangeAsync(sign, Number);
        var person = await call.ProveGuarantorAsync(Pin);
        using var keys = await GuaranteePaper.KeysAsync(call, LoanKey.Value);
        var signer = new Ed25519Signer(keys);
        var paper = GuaranteePaper.Of(call, person, signer, given);
        if (ContractHash != paper.Hash)
            throw new RefusedError(Guaranteeing.NotCurrent);
        if (sign.Plan.Proposal is null && !given.Guarantee.IsOnPaper)
            await RequireAbleAsync(call, person, given);
        GuaranteePaper.Keep(call, paper, signer);
        return await call.ChangeAsync(sign with { IsByCard = person.CardNumber is not null }, Number);
    }

    private async Task RequireAbleAsync(Call call, User person, GivenGuarantee given)
    {
        if (await GuarantorChecks.FaultAsync(call, person, given.Loan, Number) is { } fault)
            throw new RefusedError(fault);
        if (await call.Get<GuaranteeLimits>().LackAsync(person.Id, given) is { } free)
            throw new RefusedError(Codes.LimitExceeded, $"Your limit allows only {free} more in guarantees.");
    }
}
