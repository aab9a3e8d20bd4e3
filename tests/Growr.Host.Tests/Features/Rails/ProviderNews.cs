using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>What a provider says of a payout, with the amount that it names.</summary>
internal sealed record Heard(RailOutcome Outcome, Money? Amount = null);

/// <summary>Tells entities what a provider of mobile money would, for tests that need no simulator.</summary>
internal static class ProviderNews
{
    public const string Receipt = "QK70000PAID";

    /// <summary>A payout of 6,000 for a new loan. Without news, it has not left the node.</summary>
    public static async Task<SentMoney> SendByPhoneAsync(this Lender lender, params Heard[] news)
    {
        var payment = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
        var id = Payout.IdOf(lender.Tenant, payment.Key);
        var today = payment.Facts.On;
        await lender.TellAsync(new PayoutCommands.OrderPayout(
            id, new("order"), lender.SecondAdmin.User, new("MPESA", "account", payment.Facts.Amount, today)));
        if (news is not [])
            await lender.TellAsync(new PayoutCommands.BeginSend(id, new("send"), ActorId.System));
        foreach (var (outcome, amount) in news)
            await lender.TellAsync(new PayoutCommands.HearOfPayout(id, new(Ids.NewRandom()), ActorId.System, outcome,
                Send: null, outcome == RailOutcome.Done ? new(Receipt, amount, today, today) : null, Why: null));
        await lender.Gate.Get<MobileMoney>().RunNowAsync(lender.Tenant);
        return (await lender.AskAsync(new FindPayout(payment.Key)))!;
    }

    /// <returns>Its code.</returns>
    public static async Task<string> PromptWithoutReceiptAsync(this Lender lender, LoanKey loan)
    {
        var id = Expected.IdOf(lender.Tenant, "PROMPT");
        await lender.TellAsync(
            new ExpectedCommands.Announce(id, new("ask"), ActorId.System, new("MPESA", loan, Lender.Kes("100"), true)));
        await lender.TellAsync(new ExpectedCommands.BeginPrompt(id, new("send"), ActorId.System));
        await lender.TellAsync(
            new ExpectedCommands.HearOfPrompt(id, new("hear"), ActorId.System, RailOutcome.Done, null));
        return id.Key;
    }

    public static async Task TellAsync(this Lender lender, IEntityCommand command) =>
        (await lender.Gate.Node.Entities.Send(command)).OrThrow();
}
