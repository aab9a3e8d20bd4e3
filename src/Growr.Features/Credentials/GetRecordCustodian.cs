using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>Who keeps a borrower's credit record. Staff can apply for a borrower only if the node does.</summary>
/// <param name="BorrowerId">ID of the borrower.</param>
[Named("recordCustodian"), Needs(Act.ReadUsers)]
internal sealed record GetRecordCustodian(ActorId BorrowerId) : Query<Custodian>
{
    protected override async Task<Custodian> RunAsync(Call call)
    {
        call.Needs(Scope.UsersOfOwnOrganization, Scope.AssignedBorrowers);
        var borrower = await call.Get<UserAccounts>().FindAsync(BorrowerId);
        if (borrower is not { Type: UserType.Borrower } || borrower.Tenant != call.Tenant || call.IsOthers(borrower))
            throw RefusedError.NotFound("No such borrower.");
        var record = await call.Node.Wallets.Find(WalletGateway.IdOf(call.Tenant, BorrowerId));
        return record is { IsErased: false } ? record.Custodian : Custodian.Custodial;
    }
}
