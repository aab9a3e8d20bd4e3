using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Features.Registers;

namespace Growr.Features.Erasures;

/// <summary>
/// Erases a person for good, with their credit record: yourself, or with `userId` a person in your organization.
/// Refused while a borrower has an open loan, owes money or is owed some (from then on no new loan can begin), an agent
/// holds cash, or an investor has a contract or capital in a project, unless it is given up at a vanished lender.
/// While a repayment can bounce, borrowers cannot erase themselves, and an admin gets ILLEGAL_STATE until the erasure
/// is approved under `proposals`. Admins must leave with `removeMember` first.
/// </summary>
/// <param name="UserId">The person; by default yourself.</param>
/// <param name="Secret">Your PIN or password, when you erase yourself.</param>
[Needs(Act.ChangeUsers), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record EraseUser(ActorId? UserId = null, string? Secret = null) : ApprovingCommand<ErasureReceipt>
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
        if (found is { Type: UserType.Borrower, Status: not UserStatus.Erased })
        {
            (await call.Get<Profiles>().RestrictAsync(found.Id)).OrThrow();
            if (found.Id != call.User)
                await ErasureProposal.RequireApprovalAsync(call, found);
        }
        return await EraseAsync(call, found.Id, call.Command);
    }

    /// <summary>The same command gets the same receipt. A borrower must be restricted first.</summary>
    public static async Task<ErasureReceipt> EraseAsync(Call call, ActorId person, CommandId command)
    {
        var found = (await call.Get<UserAccounts>().FindAsync(person))!;
        var erased = found is { Type: UserType.Borrower, Status: not UserStatus.Erased }
            ? await EraseBorrowerAsync(call, found, command)
            : await call.Get<Profiles>().EraseAsync(found.Id, command);
        var at = await call.EndingSessionsAsync(erased);
        await call.Get<PeopleIndex>().ErasedAsync(found.Tenant, found.Id);
        call.Get<KeptFiles>().Forget(found.Tenant);
        await call.Get<FileStore>().DestroyDueAsync(found.Tenant);
        var receipt = ErasureReceipt.Of(found, at);
        return found.Type == UserType.Borrower && call.Organization.FileRules is not null
            ? receipt.WithFile(await call.Get<RetainedFiles>().UntilAsync(found.Id))
            : receipt;
    }

    public static async Task RequireStillErasableAsync(Call call, ActorId borrower)
    {
        var found = (await call.Get<UserAccounts>().FindAsync(borrower))!;
        if (found is { IsRestricted: false, Status: not UserStatus.Erased })
            throw new RefusedError(Codes.Conflict, "The request to be erased was taken back meanwhile.");
        await RequireErasableAsync(call, found);
    }

    private static async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type == UserType.OriginatorAdmin)
            throw new RefusedError(Codes.IllegalState, "An admin must leave before being erased. Another admin can do "
                + "this with `removeMember`, and then erase the account.");
        foreach (var guard in call.All<IErasureGuard>())
            await guard.RequireErasableAsync(call, person);
    }

    /// <summary>If nothing is open, the record goes, and then the account.</summary>
    private static Task<Answer<(DateTimeOffset, IReadOnlyList<EntityId>)>> EraseBorrowerAsync(
        Call call, User borrower, CommandId command) =>
        // An application that had begun already is decided on first, and found here.
        call.Get<ApplicantLocks>().RunAsync<Answer<(DateTimeOffset, IReadOnlyList<EntityId>)>>(
            [borrower.Id.Value], async () =>
            {
                await RequireStillErasableAsync(call, borrower.Id);
                await EraseRecordAsync(call, borrower);
                return await call.Get<Profiles>().EraseAsync(borrower.Id, command);
            });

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
