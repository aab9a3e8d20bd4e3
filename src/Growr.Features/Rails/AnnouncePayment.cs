using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>
/// Starts a repayment by mobile money: gives a code to pay with, which the borrower also gets by text message, or asks
/// the borrower on their phone. The money is booked when the provider reports it. RATE_LIMITED for an hour after ten.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount, more than zero and at most 10 % above what is owed.</param>
/// <param name="Prompt">True to ask the borrower on their phone. Providers without a paybill always do.</param>
/// <param name="Provider">One of `paymentWays`; by default the first that can do it.</param>
[ForRepaying, Essential]
internal sealed record AnnouncePayment(LoanKey LoanKey, Money Amount, bool Prompt = false, string? Provider = null)
    : Command<AnnouncedPayment>
{
    protected override async Task<AnnouncedPayment> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(LoanKey);
        var rail =
            await call.RailAsync(Provider, one => one.Takes(OrderKind.Prompt) || (!Prompt && one.Paybill != null));
        var unit = Amount.Currency.MinorUnitsPerUnit;
        var isLarge = Amount.MinorUnits > (Int128)loan.OutstandingAmount.MinorUnits * 11 / 10 + unit;
        var amount = isLarge || rail.Provider.FaultOf(Amount) is null
            ? Amount
            : Amount with { MinorUnits = (Amount.MinorUnits + unit - 1) / unit * unit };
        var facts = new ExpectedFacts(rail.Kind.Name, LoanKey, amount, Prompt || rail.Provider.Paybill is null);
        for (var tries = 0; ; tries++)
        {
            var code = PaybillCode.Of(call.Get<AccountKeys>().TokenSecret("paybill code", $"{call.Command}:{tries}"));
            var id = Expected.IdOf(call.Tenant, code);
            var order = new ExpectedCommands.Announce(id, call.Command, call.ActorAs(loan.UserDid), facts);
            if (await call.Node.Entities.HasDone(id, call.Command))
                (await call.Node.Entities.Send(order)).OrThrow();
            else if (!LoanFinder.IsBeingRepaid(loan))
                throw new RefusedError(Codes.IllegalState, "This loan is not being repaid.");
            else if (!Amount.IsPositive || isLarge || Amount.Currency != loan.ContractAmount.Currency)
                throw RefusedError.Invalid("amount", $"Give an amount above zero; {loan.OutstandingAmount} is owed.");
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

    private Task<Answer<bool>> CountedAsync(Call call, IExpectedCommand order) =>
        call.Get<AttemptLimits>().CountAsync<bool>(
            call.Get<AccountKeys>().Lookup($"paybill codes {call.User}", $"{LoanKey} {call.Now:yyyyMMddHH}"),
            LockPolicy.PaybillCode,
            async () => await call.Node.Entities.Send(order) is Replies.Refused no ? no.Refusal : true);
}
