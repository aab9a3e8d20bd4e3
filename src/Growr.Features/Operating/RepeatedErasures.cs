using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Guarantees;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Node.Custody;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Operating;

/// <summary>
/// Erases again, before a restored node serves anybody, what was erased between its backup and its newer keys. No
/// guard is asked: a loan that is open in the backup was settled before the erasure.
/// </summary>
internal sealed class RepeatedErasures(GrowrNode node, ILogger<RepeatedErasures> log)
{
    public const string ListName = "erase-again.json";

    public static IReadOnlyList<Erasure> In(ICustody keys) => keys.Read<Erasure[]>(ListName)?.Content ?? [];

    /// <summary>
    /// What is refused stays on the list for the next start, such as the last admin of an organization.
    /// </summary>
    public async Task RunAsync()
    {
        var keys = node.PersonKeys.Custody;
        var listed = In(keys).OrderBy(one => one.Part).ToList();
        // Some data is found through a borrower's loans, which lead to nobody once the record is erased.
        foreach (var one in listed.Where(one => one.Part == ErasedPart.Account && !node.Guard.HasStopped(one.Tenant)))
            if (!node.Tenancy.Deletions.Has(one.Tenant) && await node.Get<UserAccounts>().FindAsync(one.Person)
                is { Type: UserType.Borrower, Status: not UserStatus.Erased } borrower)
                foreach (var data in node.Get<IEnumerable<IBorrowerData>>()) await data.EraseAsync(borrower);
        await keys.WorkOffAsync(ListName, listed, RepeatAsync, (erasure, refused) => log.LogWarning(refused,
            "{Person} was erased after the backup, but cannot be erased again yet. The next start tries again.",
            erasure.Person));
    }

    private async Task RepeatAsync(Erasure erasure)
    {
        var (tenant, person, part, _) = erasure;
        var command = new CommandId($"erase:{Ids.NewRandom()}");
        if (node.Tenancy.Deletions.Has(tenant)) return;
        node.Guard.RequireRunning(tenant);
        if (part == ErasedPart.Guest) await node.Get<GuestAccounts>().EraseAsync(person);
        else if (part == ErasedPart.Record) await EraseRecordAsync(WalletGateway.IdOf(tenant, person), person, command);
        else if (await node.Get<UserAccounts>().FindAsync(person) is { Status: not UserStatus.Erased } user)
        {
            // Leaving ends what an admin has set up, such as API keys.
            if (user is { Type: UserType.OriginatorAdmin, Status: UserStatus.Active })
                (await node.Get<Members>().RemoveAsync(person, isInvitationOnly: false, new($"{command}:leave")))
                    .OrThrow();
            (await node.Get<Profiles>().EraseAsync(person, command)).OrThrow();
            if (user.Type == UserType.Borrower)
                await node.Get<ErasedGuarantors>().MarkAsync(tenant);
        }
    }

    private async Task EraseRecordAsync(EntityId record, ActorId person, CommandId command)
    {
        await node.Get<RetainedFiles>().RetainLoansAsync(person);
        await node.Get<Identities>().ForgetAsync(person);
        await node.Get<LoanLookup>().ForgetNamesAsync(record.Tenant, person);
        await node.Get<CreditHistories>().EndAsync(record, command, ActorId.System);
        (await node.WalletMoves.EraseAsync(record, command, ActorId.System)).OrThrow();
    }
}
