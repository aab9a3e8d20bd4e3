using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Origination;

/// <summary>What both steps of an application in a borrower's name need.</summary>
internal static class OnBehalf
{
    /// <summary>An active borrower of the organization; for an agent, one who is assigned to that agent.</summary>
    public static async Task<(User User, (EntityId Id, CreditRecordView Record) Record)> BorrowerAsync(
        Call call, ActorId borrower)
    {
        call.Needs(Scope.OnBehalfWithCode, Scope.Assisting);
        var record = await call.Get<Borrowers>().OfAsync(call, borrower);
        var user = (await call.Get<UserAccounts>().FindAsync(borrower))!;
        return user.IsRestricted
            ? throw new RefusedError(Codes.IllegalState, "This borrower asked to be erased, so no new loan can begin. "
                + "The request can be taken back with withdrawErasure.")
            : (user, record);
    }

    /// <summary>One agreement is good for one loan, whichever command applies with it.</summary>
    public static LoanKey LoanOf(Call call, string key) =>
        new(call.Keys.MadeBy("loan of behalf", call.User, new CommandId(key)));
}
