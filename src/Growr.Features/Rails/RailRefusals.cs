using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Providers;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails;

/// <summary>
/// Keeps what providers refuse, until the same kind of request works or an admin has seen to it. Each note is a
/// mark: its name holds the provider, subject, cause and code, and its value is the time of the first such refusal.
/// </summary>
internal sealed class RailRefusals(GrowrNode node, AccountsStore store, ILogger<RailRefusals> log)
{
    /// <summary>The key of the orders with which a new connection is tried.</summary>
    public const string Trial = "trial";

    public Task<RefusalNotes> OfAsync(TenantId tenant) => store.DoAsync(async db =>
    {
        var marks = await Notes.ReadBelowAsync(db, tenant);
        return new RefusalNotes(
            [.. marks.Where(one => one.Key != Resumed).OrderBy(one => one.Value).Select(NoteOf)],
            marks.GetValueOrDefault(Resumed, DateTimeOffset.UnixEpoch));
    });

    /// <summary>Tries a connection that is stored, and so can take callbacks.</summary>
    public async Task TryAsync(Rail rail)
    {
        OrderKind[] kinds = rail.Setup.IsPayoutsOnly ? [OrderKind.Payout] : [OrderKind.Check, OrderKind.Payout];
        foreach (var kind in kinds.Where(rail.Provider.Takes))
            await HearOfTrialAsync(
                rail, kind, await rail.Provider.TryAsync(rail.OrderOf(kind, Trial, default), node.Stopping));
    }

    // The order is made up, so a code without a known meaning is to be expected.
    public Task HearOfTrialAsync(Rail rail, OrderKind kind, RailNews news) =>
        news.Cause is null or RefusalCause.Other ? Task.CompletedTask : HearOfAccountAsync(rail, kind, news);

    /// <summary>Call it before the entity hears the news, so that no payout fails unseen.</summary>
    /// <returns>The news as far as it is believed.</returns>
    public async Task<RailNews> HearAsync(Rail rail, EntityId id, OrderKind kind, RailNews news)
    {
        if (kind != OrderKind.Payout || news.Why is null)
        {
            await HearOfAccountAsync(rail, kind, news);
            return news;
        }
        var payout = await node.Entities.Query<PayoutView>(new GetPayout(id));
        var isOpen = payout is not null && PayoutProcessor.IsOpen(payout);
        // Failed payouts are asked about again, and their old reason is no news.
        if (isOpen || news.Outcome != RailOutcome.Failed)
            await HearOfAccountAsync(rail, kind, news);
        return isOpen ? await HearOfOpenAsync(rail, payout!, news) : news;
    }

    public async Task NoteAsync(Rail rail, string subject, RefusalCause cause, string? code = null)
    {
        if (await PutAsync(rail.Tenant, $"{NameOf(rail.Kind.Name, subject)}{cause}|", code))
            log.LogWarning("{Provider} refuses for {Organization}: {Subject}, {Cause} {Code}",
                rail.Kind.Name, rail.Tenant, subject, cause, code);
    }

    /// <summary>Such a request has worked. It may be older than a refused password, which therefore stays.</summary>
    public Task ClearAsync(Rail rail, string subject) => store.DoAsync(db => RemoveAsync(
        db, rail.Tenant, NameOf(rail.Kind.Name, subject), note => note.Cause != RefusalCause.Password));

    /// <summary>Drops the note of a payout, and has the next round take it off the list.</summary>
    public Task ForgetAsync(TenantId tenant, string provider, PaymentKey payout) => store.DoAsync(async db =>
    {
        if (await RemoveAsync(db, tenant, NameOf(provider, RefusalNote.SubjectOf(payout)), _ => true)
            && await db.RailItems.FindAsync(tenant.Value, EntityKinds.Payouts, payout.Value) is { } row)
            (row.DueAt, row.Version) = (node.Now, row.Version + 1);
        return true;
    });

    /// <summary>Drops the notes of an account, and makes due what has waited because of them.</summary>
    public Task ResumeAsync(TenantId tenant, string provider) => store.DoAsync(async db =>
    {
        if (!await RemoveAsync(db, tenant, $"{provider}|", note => note.IsOfAccount))
            return false;
        var (now, soon) = (node.Now, node.Now + RailAttempt.PauseMax);
        db.AtStoring(() => db.RailItems.Where(row => row.TenantId == tenant.Value && row.DueAt <= soon)
            .ExecuteUpdateAsync(set =>
                set.SetProperty(row => row.DueAt, now).SetProperty(row => row.Version, row => row.Version + 1)));
        var resumed = Notes.Below(Resumed);
        return await resumed.MoveAsync(db, tenant, await resumed.ReadAsync(db, tenant), now);
    });

    private async Task HearOfAccountAsync(Rail rail, OrderKind kind, RailNews news)
    {
        if (news.Cause == RefusalCause.TooMany)
            rail.Pace.SlowDown(node.Now);
        if (news.Cause is { } cause && cause.IsOfAccount())
            await NoteAsync(rail, $"{kind}", cause, news.Why);
        else if (news.Outcome == RailOutcome.Done)
            await ClearAsync(rail, $"{kind}");
    }

    private async Task<RailNews> HearOfOpenAsync(Rail rail, PayoutView payout, RailNews news)
    {
        var isNo = news.Outcome is RailOutcome.Failed or RailOutcome.Refused;
        if ((news.Outcome == RailOutcome.NotFound && payout.Status != PayoutStatus.Accepted)
            || (!isNo && (await OfAsync(rail.Tenant)).Of(payout) is { Cause: RefusalCause.Lost }))
            return news;
        var cause = news.Cause is { } known and not RefusalCause.Other ? known
            : isNo ? RefusalCause.Other
            : RefusalCause.Unclear;
        await PutAsync(rail.Tenant, NameOf(rail.Kind.Name, RefusalNote.SubjectOf(payout.Key)), $"{cause}|{news.Why}");
        // M-Pesa may not find an order that is still in its queue, so that counts only after the queue's timeout.
        return news.Outcome == RailOutcome.NotFound && cause != RefusalCause.Lost
            ? news with { Outcome = RailOutcome.Unknown }
            : news;
    }

    // Leaves one mark whose name has this beginning. The same refusal again keeps its time, and gives false.
    private Task<bool> PutAsync(TenantId tenant, string beginning, string? rest) => store.DoAsync(async db =>
    {
        foreach (var other in (await NotesAsync(db, tenant, beginning)).Where(one => one.Key != beginning + rest))
            await Notes.Below(other.Key).ClearAsync(db, tenant);
        return await Notes.Below(beginning + rest).MoveAsync(db, tenant, null, node.Now);
    });

    private static async Task<bool> RemoveAsync(
        AccountsDb db, TenantId tenant, string beginning, Func<RefusalNote, bool> goes)
    {
        var hasRemoved = false;
        foreach (var mark in (await NotesAsync(db, tenant, beginning)).Where(one => goes(NoteOf(one))))
            hasRemoved |= await Notes.Below(mark.Key).ClearAsync(db, tenant);
        return hasRemoved;
    }

    private static async Task<IEnumerable<KeyValuePair<string, DateTimeOffset>>> NotesAsync(
        AccountsDb db, TenantId tenant, string beginning) =>
        (await Notes.ReadBelowAsync(db, tenant)).Where(one => one.Key.StartsWith(beginning, StringComparison.Ordinal));

    private static string NameOf(string provider, string subject) => $"{provider}|{subject}|";

    // A newer release may know more causes.
    private static RefusalNote NoteOf(KeyValuePair<string, DateTimeOffset> mark)
    {
        var parts = mark.Key.Split('|');
        return new(parts[0], parts[1], Enum.TryParse(parts[2], out RefusalCause cause) ? cause : RefusalCause.Other,
            parts[3], mark.Value);
    }

    private static readonly Mark<DateTimeOffset> Notes = Mark.Instant("refused:");
    private const string Resumed = "resumed";
}
