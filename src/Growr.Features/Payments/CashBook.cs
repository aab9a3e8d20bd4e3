using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Payments;

/// <summary>Reads and changes the floats of an organization, and makes each of their references count once.</summary>
internal static class CashBook
{
    private const string Staff =
        """SELECT "Id" FROM users WHERE "TenantId" = @p1 AND "Type" IN ('ORIGINATOR_AGENT', 'ORIGINATOR_ADMIN')""";

    /// <summary>The entries of all agents and admins, and those of the office.</summary>
    public static async Task<List<CashEntry>> AllAsync(GrowrNode node, TenantId tenant)
    {
        var people = await node.Get<AccountsStore>()
            .ReadAsync(new(Staff, tenant.Value), row => new ActorId(row.GetString(0)));
        var floats = await Task.WhenAll(
            people.Append(CashFloat.Office).Select(person => OfAsync(node, CashFloat.IdOf(tenant, person))));
        return [.. floats.SelectMany(entries => entries)];
    }

    public static async Task<ImmutableArray<CashEntry>> OfAsync(GrowrNode node, EntityId id) =>
        (await node.Entities.Query<CashBookView>(new CashFloatQueries.GetCashBook(id)))?.Entries ?? [];

    /// <summary>The float of a person, or for null that of the office.</summary>
    public static EntityId FloatOf(this Call call, ActorId? person) =>
        CashFloat.IdOf(call.OwnTenant, person ?? CashFloat.Office);

    /// <summary>The branch of a person's cash box. That of the office is the head office's.</summary>
    public static async Task<int> BranchOfAsync(this Call call, ActorId? person) =>
        person is { } id && call.Organization.BranchList().HasSeveral
        && await call.Get<UserAccounts>().FindAsync(id) is { } holder && holder.Tenant == call.Tenant
            ? holder.Branch
            : OfficeLists.HeadOffice;

    public static async Task<CashEntry> EntryAsync(Call call, EntityId id, string key) =>
        call.Opened((await OfAsync(call.Node, id)).First(entry => entry.Key == key));

    public static CashEntry Opened(this Call call, CashEntry entry) => entry.Proposal is { Reason: { } box } proposal
        ? entry with { Proposal = proposal with { Reason = call.Get<AccountKeys>().OpenReason(call.Tenant, box) } }
        : entry;

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<CashEntry> ProposedAsync(Call call, string id) =>
        (await AllAsync(call.Node, call.OwnTenant)).Find(entry => entry.Proposal?.Id == id)
        ?? throw new RefusedError(CashProposals.Gone);

    /// <summary>The rule for an entry's proposal.</summary>
    public static ApprovalRule Rule(this CashEntry entry) =>
        entry is { Facts.Kind: CashEntryKind.HeldPayout, Proposal.Reason: null } ? ApprovalRule.RecordingPayout
        : entry.Proposal!.Reason is not null || entry.Facts.IsManual() ? ApprovalRule.ChangingCashBook
        : entry.Facts.Kind == CashEntryKind.Handover ? ApprovalRule.ReceivingCash : ApprovalRule.BackdatingCash;

    /// <summary>Decides an entry's proposal. What no longer counts gives up its reference.</summary>
    public static async Task<CashEntry> DecideAsync(Call call, CashEntry entry, bool isConfirmed)
    {
        var id = call.FloatOf(entry.AgentId);
        var verdict =
            new CashFloatCommands.DecideProposal(id, call.Command, call.User, entry.Proposal!.Id, isConfirmed);
        (await (entry.Facts is { IsOfTransfer: true } held
            ? call.Get<UndividedTransfers>().ChangeAsync(
                ProofIds.Of(call.Tenant, $"{held.Account}", held.Reference), () => call.Node.Entities.Send(verdict))
            : call.Node.Entities.Send(verdict))).OrThrow();
        await ReleaseIfUnusedAsync(call, id, entry.Facts.Reference);
        return await EntryAsync(call, id, entry.Key);
    }

    /// <summary>Enters a deposit or withdrawal. An old one needs approval.</summary>
    /// <param name="call">The call.</param>
    /// <param name="reference">The bank's.</param>
    /// <param name="valueDate">The day that the caller has named.</param>
    /// <param name="reusing">The amount, if other money rightly has this reference; otherwise null.</param>
    /// <param name="command">Gets the business date, and whether the entry needs approval.</param>
    /// <param name="isDoubted">True if it needs approval whatever its day is.</param>
    /// <returns>The ID of its proposal while that waits, or else null.</returns>
    public static async Task<string?> EnterDatedAsync(
        this Call call, string reference, DateOnly? valueDate, Money? reusing,
        Func<DateOnly, bool, ICashFloatCommand> command, bool isDoubted = false)
    {
        var today = await call.TodayAsync();
        var isOld = ValueDates.IsOldForCash(valueDate, today);
        var entry = command(today, isOld || isDoubted);
        await (reusing is { } amount
            ? call.ReuseSlipAsync(new(reference, amount, Reuse.DayOf(valueDate), IsAtBank: true), entry)
            : call.EnterSlipAsync(reference, entry));
        if (!isOld && !isDoubted)
            return null;
        return (await OfAsync(call.Node, entry.EntityId)).LastOrDefault(one =>
            one.Status == CashEntryStatus.Proposed && !one.Facts.IsManual() && one.Facts.Reference == reference)?.Key;
    }

    /// <summary>Proposes a manual entry that holds its reference.</summary>
    public static Task ProposeSlipAsync(this Call call, CashFloatCommands.ProposeEntry entry, bool reusesReference) =>
        reusesReference
            ? call.ReuseSlipAsync(entry.Facts.Use(), entry with { SharesReference = true })
            : call.EnterSlipAsync(entry.Facts.Reference, entry);

    /// <summary>Claims a reference for a float, and sends the command that uses it.</summary>
    /// <exception cref="RefusedError">DUPLICATE, or as the float refuses.</exception>
    public static async Task EnterSlipAsync(this Call call, string reference, ICashFloatCommand command)
    {
        var (node, holder) = (call.Node, $"{command.EntityId}");
        var claim = new ProofCommands.ClaimProof(SlipOf(call, reference), new(Ids.NewRandom()), call.User, holder);
        // One slip belongs to one float, which knows whether it has had it before. A repeat claims nothing, because
        // its entry may have been reversed since.
        if (!await node.Entities.HasDone(command.EntityId, command.CommandId))
            (await (command is CashFloatCommands.ProposeEntry { SharesReference: true }
                ? node.Entities.Send(claim with { IsApart = true })
                : node.ProofGuard.ClaimAsync(node.Entities, claim, reference))).OrThrow();
        await SendAsync(call, reference, command);
    }

    /// <summary>The same for a command that shares its reference, because a person has stated that the bank does.
    /// </summary>
    /// <exception cref="RefusedError">VALIDATION, DUPLICATE, or as the float refuses.</exception>
    private static async Task ReuseSlipAsync(this Call call, ReferenceUse use, ICashFloatCommand command)
    {
        var reuse = new Reuse($"{command.EntityId}", use) { Rail = ProofIds.CashDeposit };
        // A repeat would find its own entry.
        if (await call.Node.Entities.HasDone(command.EntityId, command.CommandId))
            await SendAsync(call, use.Reference, command);
        else
            await call.Get<ReusedReferences>().EnterAsync(call, reuse, () => SendAsync(call, use.Reference, command));
    }

    private static async Task<CommandReply> SendAsync(Call call, string reference, ICashFloatCommand command)
    {
        var reply = await call.Node.Entities.Send(command);
        if (reply is Replies.Refused)
            await ReleaseIfUnusedAsync(call, command.EntityId, reference);
        return reply.OrThrow();
    }

    private static async Task ReleaseIfUnusedAsync(Call call, EntityId id, string reference)
    {
        var slip = SlipOf(call, reference);
        if (!(await OfAsync(call.Node, id)).Any(entry =>
            entry.HoldsReference() && Reference.Canonical(entry.Facts.Reference) == Reference.Canonical(reference)))
            (await call.Node.Entities.Send(
                new ProofCommands.ReleaseProof(slip, new(Ids.NewRandom()), call.User, $"{id}"))).OrThrow();
    }

    private static EntityId SlipOf(Call call, string reference) =>
        ProofIds.Of(call.OwnTenant, ProofIds.CashDeposit, reference);
}
