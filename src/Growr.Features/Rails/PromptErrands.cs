using Growr.Actors.Rails;
using Growr.Features.Loans;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>Sends a prompt to a borrower's phone, once, and asks what became of it.</summary>
internal sealed class PromptErrands(GrowrNode node, LoanLookup lookup, RailReports reports)
{
    /// <summary>A phone shows no prompt while its USSD dialogue is still open.</summary>
    private static readonly TimeSpan SentAfter = TimeSpan.FromSeconds(4);

    /// <summary>Later nobody would know what it is for.</summary>
    private static readonly TimeSpan SentWithin = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan FollowedFor = TimeSpan.FromDays(7);

    public async Task RunAsync(Errand errand, CancellationToken stop)
    {
        var id = errand.Id;
        if (await node.Entities.Query<ExpectedView>(new GetExpected(id)) is not { } expected)
            return;
        (errand.IsKnown, errand.IsListed) = (true, expected.Prompt == PromptStatus.PaidWithoutReceipt);
        var (isDue, isOpen) =
            (expected.Prompt == PromptStatus.Due, expected.Prompt is PromptStatus.Due or PromptStatus.Sent);
        if (isOpen && errand.Now >= expected.At + (isDue ? SentWithin : FollowedFor) && !errand.IsHurried)
            await reports.SendAsync((command, by) => new ExpectedCommands.EndPrompt(id, command, by));
        else if ((isOpen ? errand.TakeTurn(expected.At + SentAfter) : errand.IsHurried)
            && errand.RailOf(expected.Facts.Provider) is { } rail)
        {
            var order = rail.OrderOf(OrderKind.Prompt, id.Key, expected.Facts.Amount)
                with
            { Reference = id.Key, Ticket = expected.Ticket };
            if (!isDue)
                await reports.HearAsync(id, OrderKind.Prompt, await rail.Provider.AskAsync(order, stop));
            else if (await PhoneAsync(id.Tenant, expected.Facts.LoanKey) is { } phone
                && await reports.SendAsync((command, by) => new ExpectedCommands.BeginPrompt(id, command, by))
                    is Replies.Done)
                await reports.HearAsync(
                    id, OrderKind.Prompt, await rail.Provider.SendAsync(order with { Phone = phone }, stop));
        }
    }

    private async Task<string?> PhoneAsync(TenantId tenant, LoanKey loan) =>
        await lookup.BorrowerOfAsync(tenant, (await node.Lending.Find(tenant, loan, null))!) is { Phone: { } phone }
            ? Contact.Stored(phone).Reached
            : null;
}
