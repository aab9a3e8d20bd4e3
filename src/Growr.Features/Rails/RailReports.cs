using System.Text.Json;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Providers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>Tells entities what a provider has said, the same whether by a callback or as an answer.</summary>
internal sealed class RailReports(GrowrNode node, AccountsStore store, AccountKeys accountKeys, RailRefusals refusals)
{
    /// <summary>An old date would take back late charges, so a report with one is checked.</summary>
    private static readonly TimeSpan LateAfter = TimeSpan.FromDays(2);

    // A payment keeps the provider's time also while the node's date is in doubt.
    private DateTimeOffset Now => node.Settings.Clock.Unchecked.GetUtcNow();

    public static EntityId IdOf(TenantId tenant, OrderKind kind, string key) => EntityId.Of(tenant, kind switch
    {
        OrderKind.Prompt => EntityKinds.Expected,
        OrderKind.Payout => EntityKinds.Payouts,
        _ => EntityKinds.Arrivals,
    }, key);

    /// <summary>Sends a command of the node's own, under an ID that is never used again.</summary>
    public Task<CommandReply> SendAsync(Func<CommandId, ActorId, IEntityCommand> make) =>
        node.Entities.Send(make(new(Ids.NewRandom()), ActorId.System));

    /// <summary>When it is granted, the money is stored and will be booked or listed.</summary>
    public async Task<CommandReply> ReportAsync(Rail rail, RailPayment paid, bool isProven)
    {
        var (id, at) = (Arrival.IdOf(rail.Tenant, rail.Kind.Name, paid.Proof), paid.At < Now ? paid.At.Value : Now);
        var payer = JsonSerializer.Serialize(new Payer(paid.Reference, paid.Payer));
        // First, so that it is there when the loan is looked for.
        await store.DoAsync(async db =>
        {
            if (await db.RailItems.FindAsync(id.Tenant.Value, id.Kind, id.Key) is not null)
                return false;
            var row = db.RailItems.Add(RailItemRow.New(id, node.Now)).Entity;
            row.Payer = accountKeys.Of(id.Tenant).SealAlike($"{id}", "payer", payer);
            row.DueAt = node.Now.AddDays(1);
            return true;
        });
        if (paid.HasOtherPayee)
            await refusals.NoteAsync(rail, RefusalNote.Report, RefusalCause.OtherPayee);
        var trust = isProven ? ReportTrust.Proven
            : rail.IsAddressExposed || rail.Row.Setup is null || paid.HasOtherPayee ? ReportTrust.ToCheck
            : TrustOf(rail, paid.Amount, at);
        var facts = new ArrivalFacts(
            rail.Kind.Name, paid.Proof, paid.Amount, at, PaybillCode.Read(paid.Reference), Ticket: null);
        return await SendAsync((command, by) => new ArrivalCommands.Report(id, command, by, facts, trust));
    }

    /// <summary>Whether money that people have entered counts with this proof, whatever rail and amount they gave it.
    /// </summary>
    public async Task<bool> IsEnteredByHandAsync(TenantId tenant, string proof) =>
        (await node.ProofHolders.CountingAsync(tenant, proof))
            .Exists(holder => !EntityId.TryParse(holder, out var id) || Arrival.Behind(id) is null);

    /// <summary>The arrival that has a proof, whichever provider it came by; null if there is none.</summary>
    public async Task<ArrivalView?> FindAsync(TenantId tenant, string proof)
    {
        var keys = MoneyProviders.All.Select(kind => Arrival.IdOf(tenant, kind.Name, proof).Key).ToList();
        return await store.DoAsync(db => db.RailItems.AsNoTracking().FirstOrDefaultAsync(row =>
            row.TenantId == tenant.Value && row.Kind == EntityKinds.Arrivals && keys.Contains(row.Key))) is { } found
            ? await node.Entities.Query<ArrivalView>(new GetArrival(found.Entity()))
            : null;
    }

    public Payer? PayerOf(RailItemRow row) => row.Payer is null
        ? null
        : JsonSerializer.Deserialize<Payer>(
            accountKeys.Of(row.TenantId).OpenAlike($"{row.Entity()}", "payer", row.Payer));

    /// <param name="rail">Who has said it.</param>
    /// <param name="id">The entity that has given the order.</param>
    /// <param name="kind">Of the order.</param>
    /// <param name="news">What was said of it.</param>
    /// <param name="send">Of a payout: the request that this answers.</param>
    /// <param name="isCallback">False for the answer to a request.</param>
    public async Task<CommandReply> HearAsync(
        Rail rail, EntityId id, OrderKind kind, RailNews news, CommandId? send = null, bool isCallback = false)
    {
        news = await refusals.HearAsync(rail, id, kind, news);
        if (kind == OrderKind.Prompt)
            return await HearOfPromptAsync(id, news, isCallback ? rail : null);
        var receipt = kind == OrderKind.Payout && news.Proof is { } proof
            ? new PayoutReceipt(proof, news.Amount, await TodayAsync(id.Tenant), await DayAsync(id.Tenant, news.At))
            : null;
        return await SendAsync((command, by) => kind switch
        {
            OrderKind.Payout =>
                new PayoutCommands.HearOfPayout(id, command, by, news.Outcome, send, receipt, news.Why),
            OrderKind.Check => new ArrivalCommands.HearOfCheck(id, command, by, news.Outcome, news.Amount),
            _ => new ArrivalCommands.HearOfReturn(id, command, by, news.Outcome),
        });
    }

    public Task<DateOnly> TodayAsync(TenantId tenant)
    {
        // Callbacks do not pass the gate. The provider is asked about its payout once the date is confirmed.
        node.RequireAcceptedDate();
        return node.TodayAsync(tenant);
    }

    /// <summary>The day of an instant where the organization is, and never after its business date.</summary>
    public async Task<DateOnly> DayAsync(TenantId tenant, DateTimeOffset? at)
    {
        var (day, today) = ((await node.Dates.DaysOfAsync(node.FindOrganization(tenant)!))(at ?? Now),
            await TodayAsync(tenant));
        return day < today ? day : today;
    }

    private ReportTrust TrustOf(Rail rail, Money amount, DateTimeOffset at) =>
        amount.Currency == rail.Setup.TrustedUpTo.Currency && amount <= rail.Setup.TrustedUpTo && at > Now - LateAfter
            ? ReportTrust.Believed
            : ReportTrust.ToCheck;

    private async Task<CommandReply> HearOfPromptAsync(EntityId id, RailNews news, Rail? caller)
    {
        if (news is not { Outcome: RailOutcome.Done, Proof: { } proof }
            || await node.Entities.Query<ExpectedView>(new GetExpected(id)) is not { } expected)
            return await SendAsync((command, by) =>
                new ExpectedCommands.HearOfPrompt(id, command, by, news.Outcome, news.Ticket));
        var facts = new ArrivalFacts(expected.Facts.Provider, proof, news.Amount ?? expected.Facts.Amount,
            news.At < Now ? news.At.Value : Now, expected.Code, expected.Ticket ?? news.Ticket);
        // The address of a prompt is good for one payment of its amount.
        var trust = caller is null ? ReportTrust.Proven
            : expected.Prompt == PromptStatus.Over || facts.Amount != expected.Facts.Amount ? ReportTrust.ToCheck
            : TrustOf(caller, facts.Amount, facts.At);
        var reply = await SendAsync((command, by) => new ArrivalCommands.Report(
            Arrival.IdOf(id.Tenant, facts.Provider, proof), command, by, facts, trust));
        return reply is Replies.Refused
            ? reply
            : await SendAsync((command, by) => new ExpectedCommands.EndPrompt(id, command, by));
    }
}
