using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Adds an item that the borrower pledges to a loan that is not approved yet. DUPLICATE if it secures another loan of
/// this borrower, unless this loan settles that one.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Identifier">Its title, plate, serial or account number, or a short description.</param>
/// <param name="Value">What it is worth.</param>
/// <param name="ValuedOn">Day of that valuation.</param>
/// <param name="Cover">The percentage of its value that counts as cover, 0 to 100.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record AddCollateral(
    LoanKey LoanKey, CollateralKind Kind, string Identifier, Money Value, DateOnly ValuedOn, RateE4 Cover)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(LoanKey);
        var today = await call.TodayAsync();
        if (ValuedOn > today)
            throw RefusedError.Invalid("valuedOn", ValueDate.ToCome(ValuedOn, today).Message);
        var identifier = Input.Words(Identifier);
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) ?? throw Borrowers.Erased;
        // Under her lock, two loans cannot both get the item.
        return await call.Get<ApplicantLocks>().RunAsync([borrower.Id.Value], async () =>
        {
            if (!await call.Node.Entities.HasDone(call.IdOf(LoanKey), call.Command)
                && (await CollateralShown.LoansSecuredAsync(call, borrower.Id, Kind, identifier))
                    .Exists(other => other != loan.Settles?.LoanKey))
                throw new RefusedError(Codes.Duplicate, "This item already secures a loan.", "identifier");
            return await call.ChangeAsync(new CollateralCommands.AddCollateral(call.IdOf(LoanKey), call.Command,
                call.User, Kind, await call.ReasonAsync(LoanKey, identifier), Value, ValuedOn, Cover));
        });
    }
}
