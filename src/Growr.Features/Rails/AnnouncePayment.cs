using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>
/// Starts a repayment by mobile money: gives a code to pay with, which the borrower also gets by text message, or asks
/// the borrower on their phone. The money is booked when the provider reports it. RATE_LIMITED for an hour after ten.
/// With a rail such as BITCOIN or LIGHTNING as the provider, it gives `payTo` instead.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount, more than zero and at most 10 % above what is owed.</param>
/// <param name="Prompt">True to ask the borrower on their phone. Providers without a paybill always do.</param>
/// <param name="Provider">One of `paymentWays` or `walletWays`; by default the first that can do it.</param>
/// <param name="Token">For a rail with several tokens; by default its first.</param>
/// <param name="Guarantee">Number of the guarantee whose guarantor pays by mobile money, up to what is `due`.</param>
[ForRepaying, Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record AnnouncePayment(
    LoanKey LoanKey, Money Amount, bool Prompt = false, string? Provider = null, string? Token = null,
    int? Guarantee = null) : Command<AnnouncedPayment>
{
    protected override async Task<AnnouncedPayment> RunAsync(Call call)
    {
        var given = Guarantee is { } number ? await call.GuaranteeAsync(LoanKey, number) : null;
        var loan = given?.Loan ?? await call.LoanAsync(LoanKey);
        var isGuarantor = given is not null && call.IsGuarantorOf(given);
        // A borrower must not ask a guarantor for money in the lender's name.
        if (given is not null && !isGuarantor)
            call.Needs(Scope.Any);
        if (call.Get<Wallets>().Asked(Provider) is { } watched)
            return given is null
                ? await PlaceAsync(call, loan, watched)
                : throw RefusedError.Invalid("provider", "A guarantor pays in cash, by bank or by mobile money.");
        var rail =
            await call.RailAsync(Provider, one => one.Takes(OrderKind.Prompt) || (!Prompt && one.Paybill != null));
        var unit = Amount.Currency.MinorUnitsPerUnit;
        var amount = IsLarge(loan) || rail.Provider.FaultOf(Amount) is null
            ? Amount
            : Amount with { MinorUnits = (Amount.MinorUnits + unit - 1) / unit * unit };
        var facts = new ExpectedFacts(rail.Kind.Name, LoanKey, amount, Prompt || rail.Provider.Paybill is null)
        {
            Guarantee = Guarantee,
        };
        var by = isGuarantor ? Guaranteeing.Guarantor : call.ActorAs(loan.UserDid);
        for (var tries = 0; ; tries++)
        {
            var code = PaybillCode.Of(call.Get<AccountKeys>().TokenSecret("paybill code", $"{call.Command}:{tries}"));
            var id = Expected.IdOf(call.Tenant, code);
            var order = new ExpectedCommands.Announce(id, call.Command, by, facts);
            if (await call.Node.Entities.HasDone(id, call.Command))
                (await call.Node.Entities.Send(order)).OrThrow();
            // Another announcement has this code.
            else if (await call.Node.Entities.Query<ExpectedView>(new GetExpected(id)) is not null)
                continue;
            else if ((given is null ? RefusalOf(loan) : given.Guarantee.RefusalOf(Amount)) is { } refusal)
                throw refusal;
            else if (rail.Provider.FaultOf(amount) is { } fault)
                throw RefusedError.Invalid("amount", fault);
            else if (await CountedAsync(call, order) is Answer<bool>.Refused { Refusal: var no })
            {
                if (no.Code == Codes.Duplicate)
                    continue;
                throw new RefusedError(no);
            }
            var view = await call.Node.Entities.Query<ExpectedView>(new GetExpected(id));
            return AnnouncedPayment.Of(view!, rail.Provider.Paybill);
        }
    }

    private async Task<AnnouncedPayment> PlaceAsync(Call call, LoanView loan, IWatchedRail kind)
    {
        var order = new PlaceOrder(call.Command.Value, PlacePurpose.OfLoan(loan.ProjectKey, LoanKey))
        {
            Amount = Amount,
            Token = Token,
        };
        var given = await call.AnnounceAsync(call.Tenant, kind, order, RefusalOf(loan));
        return new(given.Code, LoanKey, Amount, null, given.At, given.Until, IsPrompted: false)
        {
            PayTo = PayToView.Of(kind, given),
        };
    }

    internal RefusedError? RefusalOf(LoanView loan) =>
        !LoanFinder.IsBeingRepaid(loan) ? new RefusedError(Codes.IllegalState, "This loan is not being repaid.")
        : !Amount.IsPositive || IsLarge(loan) || Amount.Currency != loan.ContractAmount.Currency
            ? RefusedError.Invalid("amount", $"Give an amount above zero; {Owed(loan)} is owed.")
        : null;

    private static Money Owed(LoanView loan) => loan.OutstandingAmount + loan.OwedToGuarantors();

    private bool IsLarge(LoanView loan) =>
        Amount.MinorUnits > (Int128)Owed(loan).MinorUnits * 11 / 10 + Amount.Currency.MinorUnitsPerUnit;

    private Task<Answer<bool>> CountedAsync(Call call, IExpectedCommand order) =>
        call.Get<AttemptLimits>().CountAsync<bool>(
            call.Get<AccountKeys>().Lookup($"paybill codes {call.User}", $"{LoanKey} {call.Now:yyyyMMddHH}"),
            LockPolicy.PaybillCode,
            async () => await call.Node.Entities.Send(order) is Replies.Refused no ? no.Refusal : true);
}
