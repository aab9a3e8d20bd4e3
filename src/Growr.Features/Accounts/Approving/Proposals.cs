using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Approving;

/// <summary>
/// The workflow of the proposals in the table. Those that are events belong to their entities, and a proposed month is
/// a row of the closed months.
/// <para>
/// A client may repeat a command long after its proposal was rejected or replaced, and that must not count as a new
/// wish. So each command is recorded in the unit of work that stores, rejects or ends a proposal, and a repeat never
/// looks at proposals again.
/// </para>
/// <para>
/// A change to an entity cannot be part of that unit. So the command that ends a proposal also stores an agreement:
/// the change, and who has approved it. From then on nobody can reject it or confirm it a second time, and a repeat
/// of that command finishes it.
/// </para>
/// <para>
/// This class calls the feature to make the change. So it knows whether that was finished, refused or interrupted, and
/// one command can confirm every kind. After a crash in between, somebody must repeat the command or propose again.
/// </para>
/// </summary>
internal sealed class Proposals(
    AccountsStore store, DoneCommands commands, Approvals approvals, Outbox outbox, AccountKeys keys, GrowrNode node)
{
    // By organization and subject, so that a proposal gets one decision.
    private readonly KeyedLock _subjects = new();

    public static RefusedError NotOpen =>
        new(Codes.Conflict, "This request was changed or withdrawn since you read it. Read it again.");

    /// <summary>The subject's open proposal; null if there is none.</summary>
    public Task<Proposal<T>?> FindAsync<T>(Call call, ProposalKind<T> kind, string subject) where T : class =>
        store.DoAsync(db => OpenAsync(db, call, kind, subject));

    /// <summary>The open proposals of a kind, or only that of one subject, oldest first.</summary>
    public async Task<List<Proposal<T>>> ListAsync<T>(TenantId tenant, string kind, string? subject = null)
    {
        var now = node.Now;
        var rows = await store.DoAsync(db => db.Set<ProposalRow>().AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.Decision == kind)
            .Where(row => (subject == null || row.Subject == subject) && (row.EndsAt == null || row.EndsAt > now))
            .OrderBy(row => row.At).ToListAsync());
        return rows.ConvertAll(row => row.Opened<T>(keys.Of(tenant)));
    }

    /// <summary>
    /// Makes the change if another admin has proposed it too, or if the caller decides alone. Otherwise it becomes the
    /// subject's proposal. A proposal that the caller names by its ID must still be open.
    /// </summary>
    public Task<ProposalOutcome> SubmitAsync<T>(
        Call call, ProposalKind<T> kind, string subject, T change, string? readId = null) where T : class =>
        DecideOnceAsync(call, kind, subject, async open =>
        {
            await kind.CheckAsync(call, change);
            call.Audit?.Note = kind.NoteOf(change);
            if (!await kind.NeedsApprovalAsync(call, change))
                return db => AgreeAsync(db, call, kind, new(change, call.User, Approved: null, Ended: null));
            var counting = open is not null && await approvals.CountsAsync(open.By) ? open : null;
            if (readId is not null && counting?.Id != readId)
                throw kind.NotOpen;
            var common = counting is null || counting.By == call.User ? null : kind.Combine(counting.Change, change);
            if (kind.LacksReason(common ?? change))
                throw RefusedError.Invalid("reason", "Give a reason, so that others can judge this change.");
            var first = common is null ? null : counting!.Act();
            var approved = await approvals.AgreeAsync(call, kind.Rule, first, kind.LoanOf(change));
            if (approved != Approved.NotYet)
                return db => AgreeAsync(db, call, kind, new(common ?? change, first?.By ?? call.User, approved, open));
            return db => ProposeAsync(db, call, kind, subject, change);
        });

    /// <summary>Stores the wish of somebody who cannot decide. It leaves an open proposal in its place.</summary>
    public Task RequestAsync<T>(Call call, ProposalKind<T> kind, string subject, T change) where T : class =>
        DecideOnceAsync(call, kind, subject, async open =>
        {
            await kind.CheckAsync(call, change);
            return db => open is null ? ProposeAsync(db, call, kind, subject, change) : Task.CompletedTask;
        });

    /// <summary>
    /// Proposes a change that follows from a command about something else, which may have several. The approval of
    /// that command does not cover it.
    /// </summary>
    public Task FollowUpAsync<T>(Call call, ProposalKind<T> kind, string subject, T change) where T : class =>
        RequestAsync(call with { ClientId = call.NewId($"{kind.Rule.Name} {subject}") }, kind, subject, change);

    /// <summary>Makes the change of the proposal that the caller has read.</summary>
    public Task ConfirmAsync<T>(Call call, ProposalKind<T> kind, string subject, string readId) where T : class =>
        DecideOnceAsync(call, kind, subject, async open =>
        {
            if (open?.Id != readId)
                throw kind.NotOpen;
            var approved = await approvals.RequireAsync(call, kind.Rule, open.Act(), kind.LoanOf(open.Change));
            await kind.CheckAsync(call, open.Change);
            call.Audit?.Note = kind.NoteOf(open.Change);
            return db => AgreeAsync(db, call, kind, new(open.Change, open.By, approved, open));
        });

    /// <summary>Rejects or withdraws the proposal that the caller has read, or without an ID any open one.</summary>
    public Task RejectAsync<T>(Call call, ProposalKind<T> kind, string subject, string? readId = null)
        where T : class =>
        DecideOnceAsync(call, kind, subject, open => readId is not null && open?.Id != readId
            ? throw kind.NotOpen
            : Task.FromResult<Write>(db => open is null ? Task.CompletedTask : RemoveAsync(db, call, kind, subject)));

    /// <exception cref="RefusedError">CONFLICT: the command's ID was used for something else.</exception>
    public Task<bool> IsRepeatAsync<T>(Call call, ProposalKind<T> kind) where T : class => store.DoAsync(async db =>
    {
        var isRepeat = await RecordAsync(db, call, kind);
        db.Drop();
        return isRepeat;
    });

    private async Task<ProposalOutcome> DecideOnceAsync<T>(
        Call call, ProposalKind<T> kind, string subject, Func<Proposal<T>?, Task<Write>> decide) where T : class
    {
        var isNew = await InTurnAsync(call, subject, async () =>
        {
            if (await IsRepeatAsync(call, kind))
                return false;
            var open = await FindAsync(call, kind, subject);
            var write = await decide(open);
            return await store.DoAsync(async db =>
            {
                if (await RecordAsync(db, call, kind))
                    return false;
                // The turn does not hold back another member of a cluster.
                if (ProposalJson.Write(await OpenAsync(db, call, kind, subject)) != ProposalJson.Write(open))
                    throw kind.NotOpen;
                // An upload, or an ID that is free again after 30 days, may have left an agreement.
                if (await AgreementAsync(db, call) is { } earlier)
                    db.Remove(earlier);
                await write(db);
                return true;
            });
        });
        if (isNew && kind.ProposedNotice is not null)
            outbox.Wake();
        if (await store.DoAsync(db => AgreementAsync(db, call)) is not { } agreement)
            return ProposalOutcome.Waits;
        if (agreement.Unfinished is { } box)
            await FinishAsync(call, kind, subject, call.Keys.OpenProposal<Agreed<T>>(agreement.Id, box));
        if (!isNew && call.Asked is not null)
            SoleDecisions.MarkDone(call);
        return ProposalOutcome.Done;
    }

    private async Task ProposeAsync<T>(AccountsDb db, Call call, ProposalKind<T> kind, string subject, T change)
        where T : class
    {
        var proposal = new Proposal<T>(subject, change, call.User, call.Now, kind.IdOf(call, change));
        await db.PutAsync(call.Keys, call.Tenant, kind.Name, proposal, kind.Lifetime);
        if (kind.ProposedNotice is { } notice)
            await outbox.AddNoticeAsync(db, notice, null, call.Tenant, call.Command);
    }

    private async Task AgreeAsync<T>(AccountsDb db, Call call, ProposalKind<T> kind, Agreed<T> agreed) where T : class
    {
        if (agreed.Ended is { } ended)
            await RemoveAsync(db, call, kind, ended.Subject);
        await kind.StoreAsync(db, call, agreed);
        var id = call.Command.Value;
        db.Add(new AgreementRow(id, call.Tenant.Value, call.Now) { Unfinished = call.Keys.SealProposal(id, agreed) });
    }

    private async Task FinishAsync<T>(Call call, ProposalKind<T> kind, string subject, Agreed<T> agreed) where T : class
    {
        try
        {
            await kind.CarryOutAsync(call, agreed);
        }
        catch (RefusedError refused) when (Reopens(refused.Refusal))
        {
            await ReopenAsync(call, kind, agreed.Ended?.Subject ?? subject, agreed.Ended);
            throw;
        }
        if (kind.DoneNotice is { } notice)
            await outbox.TellAsync(notice, null, call.Tenant, call.Command);
        await store.WriteAsync(
            new Sql("""UPDATE proposal_agreements SET "Unfinished" = NULL WHERE "Id" = @p1""", call.Command.Value));
    }

    // After any other refusal the change may have been made, so a second confirmation could make it twice.
    private static bool Reopens(Refusal refusal) => !refusal.Retryable || refusal.Code == Codes.RailUnavailable;

    /// <summary>Leaves everything as it was before the command, so that a repeat is decided again.</summary>
    private Task<bool> ReopenAsync<T>(Call call, ProposalKind<T> kind, string subject, Proposal<T>? ended)
        where T : class => InTurnAsync(call, subject, () => store.DoAsync(async db =>
    {
        if (await AgreementAsync(db, call) is not { } agreement)
            return false;
        db.Remove(agreement);
        if (await db.FindAsync<CommandRow>(call.Command.Value) is { } command)
            db.Remove(command);
        if (ended is not null && await OpenAsync(db, call, kind, subject) is null)
            await db.PutAsync(call.Keys, call.Tenant, kind.Name, ended, kind.Lifetime);
        return true;
    }));

    /// <returns>True for a repeat. An upload has no ID of its own, and is one only until it is finished.</returns>
    private async Task<bool> RecordAsync<T>(AccountsDb db, Call call, ProposalKind<T> kind) where T : class =>
        call.Asked is { } command
            ? (await commands.TakeAsync(db, call, kind.ContentOf(command))).OrThrow()
            : await AgreementAsync(db, call) is { Unfinished: not null };

    private Task<bool> InTurnAsync(Call call, string subject, Func<Task<bool>> work) =>
        _subjects.RunAsync([$"{call.Tenant}/{subject}"], work);

    private static async Task<Proposal<T>?> OpenAsync<T>(AccountsDb db, Call call, ProposalKind<T> kind, string subject)
        where T : class =>
        await db.FindAsync<ProposalRow>(call.Tenant.Value, kind.Name, subject) is { } row && !(row.EndsAt <= call.Now)
            ? row.Opened<T>(call.Keys)
            : null;

    private static async Task RemoveAsync<T>(AccountsDb db, Call call, ProposalKind<T> kind, string subject)
        where T : class => db.Remove((await db.FindAsync<ProposalRow>(call.Tenant.Value, kind.Name, subject))!);

    private static Task<AgreementRow?> AgreementAsync(AccountsDb db, Call call) =>
        db.FindAsync<AgreementRow>(call.Command.Value).AsTask();

    private delegate Task Write(AccountsDb db);
}

/// <summary>The agreement that a command has reached, under that command's ID.</summary>
internal sealed record AgreementRow(string Id, string TenantId, DateTimeOffset At)
{
    /// <summary>An encrypted <see cref="Agreed{TChange}"/>; null once it is carried out.</summary>
    public string? Unfinished { get; init; }
}
