using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Adds an item that the borrower pledges to a loan that is not approved yet. DUPLICATE if it secures another loan that
/// this one does not settle, or has not been handed back to another borrower. So is a number that contains that of an
/// item which the office holds, or is a part of it.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Identifier">Only its title, plate, serial or account number; without one, a short description.</param>
/// <param name="Value">What it is worth.</param>
/// <param name="ValuedOn">Day of that valuation.</param>
/// <param name="Cover">The percentage of its value that counts as cover, 0 to 100.</param>
/// <param name="IsAnotherItem">True states that items with a similar number are other things.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record AddCollateral(
    LoanKey LoanKey, CollateralKind Kind, string Identifier, Money Value, DateOnly ValuedOn, RateE4 Cover,
    bool IsAnotherItem = false) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) => PledgeAsync(call, replaces: null, box =>
        call.ChangeAsync(new CollateralCommands.AddCollateral(
            call.IdOf(LoanKey), call.Command, call.User, Kind, box, Value, ValuedOn, Cover)));

    /// <summary>Checks and registers the item, and then gives its sealed identifier to the loan.</summary>
    internal async Task<LoanView> PledgeAsync(Call call, int? replaces, Func<string, Task<LoanView>> send)
    {
        var replaced = replaces is { } old ? new LoanItem(LoanKey, old) : null;
        var loan = await call.LoanAsync(LoanKey);
        var today = await call.TodayAsync();
        if (ValuedOn > today)
            throw RefusedError.Invalid("valuedOn", $"{ValuedOn:yyyy-MM-dd} is still to come. Give the day of the "
                + $"valuation: {today:yyyy-MM-dd} or earlier.");
        var identifier = Input.Words(Identifier);
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) ?? throw Borrowers.Erased;
        var register = call.Get<CollateralRegister>();
        var hash = register.HashOf(call.Tenant, identifier);
        string[] locks = [borrower.Id.Value, CollateralRegister.LockOf(call.Tenant)];
        return await call.Get<ApplicantLocks>().RunAsync(locks, async () =>
        {
            if (!await call.Node.Entities.HasDone(call.IdOf(LoanKey), call.Command))
                await RequireFreeAsync();
            var box = await call.ReasonAsync(LoanKey, identifier);
            await register.NoteAsync(new(hash, borrower.Id.Value, call.Tenant.Value, box));
            return await send(box);
        });

        async Task RequireFreeAsync()
        {
            if (await IsTakenAsync())
                throw new RefusedError(Codes.Duplicate,
                    "This item already secures a loan. If it is another one, give a number that tells them apart.",
                    "identifier");
            if (IsAnotherItem || (await call.Get<AlikeCollateral>().FindAsync(call.Tenant, identifier))
                .Find(held => held.Item != replaced) is not { } alike)
                return;
            var number = await call.Get<BorrowerTexts>().NumberAsync(await call.LoanAsync(alike.Item.Loan));
            throw new RefusedError(Codes.Duplicate,
                $"An item of loan {number} has a similar number. Compare the two, and state if this is another item.",
                "isAnotherItem");
        }

        // Until it is handed back, a payment that bounces can pledge it again for the other borrower.
        async Task<bool> IsTakenAsync()
        {
            foreach (var pledger in (await register.PledgersAsync(hash)).Union([borrower.Id]))
                foreach (var (other, status) in await CollateralShown.UsesAsync(call, pledger, identifier))
                    if ((status == CollateralStatus.Pledged && other.Loan != loan.Settles?.LoanKey && other != replaced)
                        || (status == CollateralStatus.ToHandBack && pledger != borrower.Id))
                        return true;
            return false;
        }
    }
}
