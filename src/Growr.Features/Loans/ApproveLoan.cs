using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Approves a loan in status DRAFT. Its money is reserved from then on. Where the credit committee decides, this casts
/// a vote, and the loan stays DRAFT until enough voters agree. If its security is short then, one of them votes again
/// once that is complete.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Amount">
/// Makes a lower offer, which voids earlier votes. It is at most the amount applied for. The limits of the project, the
/// rate cap, senior terms and the payoff of a top-up are checked again. Fees, charges and caps follow this amount.
/// Guarantees shrink with it; if the cover is then short, the offer stands and the loan stays DRAFT.
/// </param>
/// <param name="Duration">
/// The same with another number of instalment periods. No payment may be larger than the largest of the application.
/// Nor may the monthly burden. The duration is fixed if the criteria read it.
/// </param>
/// <param name="Reason">For the minutes, up to 500 characters.</param>
/// <param name="OfferVersion">That of `applicationReview` when you read it. CONFLICT if somebody has made another offer
/// since, unless you send the same one.</param>
[Needs(Act.DecideLoans), ForKeys(ApiRight.DecideLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ApproveLoan(
    LoanKey Key, Money? Amount = null, int? Duration = null, string? Reason = null, int? OfferVersion = null)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        using var hearing = await Hearing.BeginAsync(call, Key);
        var approve = new LoanCommands.Approve(call.IdOf(Key), call.Command, call.User, hearing.Today)
        {
            Amount = Amount,
            Duration = Duration,
            Reason = Reason is null ? null : await call.ReasonAsync(Key, Reason),
        };
        if (await hearing.IsAnsweredByLoanAsync())
            return await call.ChangeAsync(approve);

        if (await call.Get<Guarantors>().LapseAsync(hearing.Loan) is { } lapse)
            throw new RefusedError(lapse);
        var offer = await OfferAsync(call, hearing);
        var tally = await hearing.TallyAsync(offer) ?? (Reason is null ? null : new Tally(1, [call.User]));
        // The loan would keep a lone admin's remark as a vote.
        if (offer == hearing.Offer && hearing.VotesFor(offer) == 0 && await hearing.ShortfallAsync() is { } shortfall)
            throw new RefusedError(shortfall);
        var checks = await hearing.ChecksAsync(offer);
        if (checks.FindAll(check => !DecisionChecks.IsDoubt(check)) is [_, ..] obstacles)
            throw new RefusedError(Refusal.Of("The loan cannot be approved like this.", [.. obstacles]));
        approve = approve with { Tally = tally, Doubts = checks is [] ? null : [.. checks] };
        return tally?.Counted.Length < tally?.Needed
            ? await call.ChangeAsync(approve)
            : await ReserveAsync(call, hearing.Loan.ProjectKey, hearing.ContractOf(offer), approve);
    }

    private async Task<LoanSize> OfferAsync(Call call, Hearing hearing)
    {
        var present = hearing.Offer;
        var offer = new LoanSize(Amount ?? present.Amount, Duration ?? present.Duration);
        if (Amount is null || offer != present)
            hearing.RequireVersion(OfferVersion);
        return offer != present && await hearing.FaultOfAsync(offer) is { } fault
            ? throw new RefusedError(fault)
            : offer;
    }

    private static async Task<LoanView> ReserveAsync(
        Call call, ProjectKey project, LoanContract contract, LoanCommands.Approve approve)
    {
        var payout = contract.Outlay;
        using var approval = await call.Get<FreeCapital>().BeginAsync(call.Tenant, project, payout);
        var senior = (await call.Node.Funding.Find(call.Tenant, project))?.Senior;
        var refusal = SeniorChecks.StopOf(senior) ?? (approval.FreeIfShort is { } free
            ? new(Codes.InsufficientFunds, $"The project has too little free capital for {payout}: {free} is free.")
            : SeniorChecks.RoomFault(senior, contract, approve.On, durationMin: 1));
        return refusal is null ? await call.ChangeAsync(approve) : throw new RefusedError(refusal);
    }
}
