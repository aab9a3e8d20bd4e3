using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Features.Registers;

namespace Growr.Features.Erasures;

/// <summary>
/// Erases a person for good, with their credit record: yourself, or with `userId` a person in your organization.
/// Refused while a borrower has an open loan, owes money or is owed some (from then on no new loan can begin), an agent
/// holds cash, or an investor has a contract or capital in a project, unless it is given up at a vanished lender.
/// Borrowers who erase themselves wait in the same way for the 30 days of `eraseRecord`. Admins must leave with
/// `removeMember` first.
/// </summary>
/// <param name="UserId">The person; by default yourself.</param>
/// <param name="Secret">Your PIN or password, when you erase yourself.</param>
[Needs(Act.ChangeUsers), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record EraseUser(ActorId? UserId = null, string? Secret = null) : Command<ErasureReceipt>
{
    protected override async Task<ErasureReceipt> RunAsync(Call call)
    {
        var found = await call.SelfOrAsync(UserId);
        if (found is { Type: not UserType.Borrower, Status: UserStatus.Active or UserStatus.Blocked })
            await RequireErasableAsync(call, found);
        if (found.Id == call.User && await call.Get<Profiles>().HasSecretAsync(found.Id))
            (await call.Get<Logins>().ProveAsync(found.Id, Secret
                ?? throw RefusedError.Invalid("secret", "Enter your PIN or password to erase your own account.")))
                    .OrThrow();
        var erased = found is { Type: UserType.Borrower, Status: not UserStatus.Erased }
            ? await EraseBorrowerAsync(call, found)
            : await call.Get<Profiles>().EraseAsync(found.Id, call.Command);
        var at = await call.EndingSessionsAsync(erased);
        await call.Get<PeopleIndex>().ErasedAsync(found.Tenant, found.Id);
        call.Get<KeptFiles>().Forget(found.Tenant);
        await call.Get<FileStore>().DestroyDueAsync(found.Tenant);
        var receipt = ErasureReceipt.Of(found, at);
        return found.Type == UserType.Borrower && call.Organization.FileRules is not null
            ? receipt.WithFile(await call.Get<RetainedFiles>().UntilAsync(found.Id))
            : receipt;
    }

    private static async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type == UserType.OriginatorAdmin)
            throw new RefusedError(Codes.IllegalState, "An admin must leave before being erased. Another admin can do "
                + "this with `removeMember`, and then erase the account.");
        foreach (var guard in call.All<IErasureGuard>())
            await guard.RequireErasableAsync(call, person);
    }

    /// <summary>First nothing new can begin. Then, if nothing is open, the record goes, and the account.</summary>
    private static async Task<Answer<(DateTimeOffset, IReadOnlyList<EntityId>)>> EraseBorrowerAsync(
        Call call, User borrower)
    {
        (await call.Get<Profiles>().RestrictAsync(borrower.Id)).OrThrow();
        // An application that had begun already is decided on first, and found here.
        return await call.Get<ApplicantLocks>().RunAsync([borrower.Id.Value], async () =>
        {
            if (await call.Get<UserAccounts>().FindAsync(borrower.Id) is { IsRestricted: false })
                throw new RefusedError(Codes.Conflict, "The request to be erased was taken back meanwhile.");
            await RequireErasableAsync(call, borrower);
            await EraseRecordAsync(call, borrower);
            return await call.Get<Profiles>().EraseAsync(borrower.Id, call.Command);
        });
    }

    private static async Task EraseRecordAsync(Call call, User borrower)
    {
        foreach (var data in call.All<IBorrowerData>())
            await data.EraseAsync(borrower);
        var record = WalletGateway.IdOf(borrower.Tenant, borrower.Id);
        await call.Get<CreditHistories>().EndAsync(record, call.Command, call.User);
        // Also of a record that was erased: a cut may have left its key.
        if (await call.Node.Wallets.Find(record) is not null)
            (await call.Node.WalletMoves.EraseAsync(record, call.Command, call.User)).OrThrow();
        await call.Get<LoanLookup>().ForgetNamesAsync(borrower.Tenant, borrower.Id);
    }
}
