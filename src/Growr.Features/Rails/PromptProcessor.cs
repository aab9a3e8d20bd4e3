using System.Collections.Concurrent;
using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>Sends a prompt to a borrower's phone, once, and asks what became of it.</summary>
internal sealed class PromptProcessor(
    GrowrNode node, Guarantors guarantors, RailReports reports, TextQueue texts)
{
    /// <summary>A phone shows no prompt while its USSD dialogue is still open.</summary>
    private static readonly TimeSpan SentAfter = TimeSpan.FromSeconds(4);

    /// <summary>Later nobody would know what it is for.</summary>
    private static readonly TimeSpan SentWithin = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan FollowedFor = TimeSpan.FromDays(7);
    private static readonly TimeSpan BusyFor = TimeSpan.FromMinutes(1);

    // When a busy phone is tried once more. A restart drops that try, so it is never made twice.
    private readonly ConcurrentDictionary<EntityId, DateTimeOffset> _busy = [];

    public async Task RunAsync(RailAttempt attempt, CancellationToken stop)
    {
        var id = attempt.Id;
        if (await node.Entities.Query<ExpectedView>(new GetExpected(id)) is not { } expected)
            return;
        (attempt.IsKnown, attempt.IsListed) = (true, expected.Prompt == PromptStatus.PaidWithoutReceipt);
        var (isDue, isOpen) =
            (expected.Prompt == PromptStatus.Due, expected.Prompt is PromptStatus.Due or PromptStatus.Sent);
        if (isOpen && attempt.Now < _busy.GetValueOrDefault(id))
        {
            attempt.DueAt = _busy[id];
            return;
        }
        var isSecondTry = _busy.TryRemove(id, out _) && isOpen && attempt.Now < expected.At + SentWithin + BusyFor;
        if (isOpen && attempt.Now >= expected.At + (isDue ? SentWithin : FollowedFor) && !attempt.IsHurried)
            await reports.SendAsync((command, by) => new ExpectedCommands.EndPrompt(id, command, by));
        else if ((isOpen ? attempt.TakeTurn(expected.At + SentAfter) || isSecondTry : attempt.IsHurried)
            && attempt.RailOf(expected.Facts.Provider) is { } rail)
        {
            var order = rail.OrderOf(OrderKind.Prompt, id.Key, expected.Facts.Amount)
                with
            { Reference = id.Key, Ticket = expected.Ticket };
            if (!isDue && !isSecondTry)
                await reports.HearAsync(rail, id, OrderKind.Prompt, await rail.Provider.AskAsync(order, stop));
            else if (await PayerAsync(id.Tenant, expected.Facts) is { Phone: { } phone } borrower
                && Contact.Stored(phone).Reached is { } reached && (isSecondTry || await BeginAsync(id)))
            {
                var news = await rail.Provider.SendAsync(order with { Phone = reached }, stop);
                if (news.IsPhoneBusy && !isSecondTry)
                {
                    attempt.DueAt = _busy[id] = node.Now + BusyFor;
                    return;
                }
                await reports.HearAsync(rail, id, OrderKind.Prompt, news);
                if (news.Outcome is RailOutcome.NotSent or RailOutcome.Refused)
                    await texts.AddAsync(borrower, $"refused:{expected.Code}", MessageKind.News,
                        new RefusedPromptText(expected.Code, rail.Provider.Paybill), isAwaited: true);
            }
        }
    }

    private async Task<bool> BeginAsync(EntityId id) =>
        await reports.SendAsync((command, by) => new ExpectedCommands.BeginPrompt(id, command, by)) is Replies.Done;

    private async Task<User?> PayerAsync(TenantId tenant, ExpectedFacts facts) =>
        await guarantors.PersonAsync((await node.Lending.Find(tenant, facts.LoanKey, null))!, facts.Guarantee);
}
