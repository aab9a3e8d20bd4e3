using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Node.Custody;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Operating;

/// <summary>
/// Erases again, before a restored node serves anybody, what was erased between its backup and its newer keys. No
/// guard is asked: a loan that is open in the backup was settled before the erasure.
/// </summary>
internal sealed class RepeatedErasures(GrowrNode node, ILogger<RepeatedErasures> log)
{
    /// <summary>A restore leaves the list among the keys, which the members of a cluster share.</summary>
    public const string ListName = "erase-again.json";

    public static IReadOnlyList<Erasure> In(ICustody keys) => keys.Read<Erasure[]>(ListName)?.Content ?? [];

    /// <summary>
    /// What is refused stays on the list for the next start, such as the last admin of an organization.
    /// </summary>
    public async Task RunAsync()
    {
        var keys = node.PersonKeys.Custody;
        if (In(keys) is not [_, ..] listed) return;
        var left = new List<Erasure>();
        foreach (var erasure in listed.OrderBy(one => one.Part))
            try { await RepeatAsync(erasure, new CommandId($"erase:{Ids.NewRandom()}")); }
            catch (RefusedError refused)
            {
                left.Add(erasure);
                log.LogWarning(refused, "{Person} was erased after the backup, but cannot be erased again yet. The "
                    + "next start tries again.", erasure.Person);
            }
        keys.Change(change =>
        {
            if (left is []) change.Destroy(ListName);
            else change.Write(ListName, left);
            return left;
        });
    }

    private async Task RepeatAsync(Erasure erasure, CommandId command)
    {
        var (tenant, person, part, _) = erasure;
        if (node.Tenancy.Deletions.Has(tenant)) return;
        if (part == ErasedPart.Guest) await node.Get<GuestAccounts>().EraseAsync(person);
        else if (part == ErasedPart.Record) await EraseRecordAsync(WalletGateway.IdOf(tenant, person), person, command);
        else if (await node.Get<UserAccounts>().FindAsync(person) is { Status: not UserStatus.Erased } user)
        {
            // Leaving ends what an admin has set up, such as API keys.
            if (user is { Type: UserType.OriginatorAdmin, Status: UserStatus.Active })
                (await node.Get<Members>().RemoveAsync(person, isInvitationOnly: false, new($"{command}:leave")))
                    .OrThrow();
            (await node.Get<Profiles>().EraseAsync(person, command)).OrThrow();
            foreach (var data in user.Type == UserType.Borrower ? node.Get<IEnumerable<IBorrowerData>>() : [])
                await data.EraseAsync(user);
        }
    }

    private async Task EraseRecordAsync(EntityId record, ActorId person, CommandId command)
    {
        await node.Get<Identities>().ForgetAsync(person);
        await node.Get<LoanLookup>().ForgetNamesAsync(record.Tenant, person);
        await node.Get<CreditHistories>().EndAsync(record, command, ActorId.System);
        (await node.WalletMoves.EraseAsync(record, command, ActorId.System)).OrThrow();
    }
}
