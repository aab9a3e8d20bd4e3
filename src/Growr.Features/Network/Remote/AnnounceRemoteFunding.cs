using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Asks a lender on another node how much to send for a signed contract, and for an invoice on Lightning. The checked
/// answer is `progress.quote`. The lender must be online.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="Amount">A part of it; by default all that its contract leaves to pay.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record AnnounceRemoteFunding(string Id, Money? Amount = null) : Command<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var (deal, views) = (await call.DealAsync(Id), call.Get<RemoteViews>());
        call.Get<OwnNetwork>().Require();
        if ((await views.OfAsync(deal)).Progress?.Left is not { IsPositive: true } left)
            throw new RefusedError(Codes.IllegalState, "No signed contract waits for money here.");
        var amount = Amount ?? left;
        if (amount.Currency != left.Currency || !amount.IsPositive || amount > left)
            throw RefusedError.Invalid("amount", $"Give an amount above zero; {left} is owed.");
        await AskAsync(call, deal, amount);
        var view = await views.OfAsync(await call.DealAsync(Id));
        if (view.Warnings.Contains(RemoteViews.PoorRate))
            throw new RefusedError(Codes.Conflict, "The lender's exchange rate is too low. Do not pay.");
        return view.Progress?.Quote?.Amount == amount ? view : throw new RefusedError(
            Codes.Conflict, "The lender's answer does not fit your amount, contract or Bitcoin network. Do not pay.");
    }

    protected override async Task<RemoteIntentView> RepeatAsync(Call call) =>
        await call.Get<RemoteViews>().OfAsync(await call.DealAsync(Id));

    private static async Task AskAsync(Call call, RemoteDeal deal, Money amount)
    {
        var met = (await call.Get<MetLenders>().FindAsync(deal.OrganizationDid, deal.Investor))!;
        var arguments = JsonSerializer.SerializeToNode(
            new { IntentId = deal.State.Kept!.Intent.Id, Amount = amount }, PeerJson.Options)!.AsObject();
        try
        {
            await call.Get<Visits>().RunAsync(deal.NodeDid, async visit =>
            {
                await call.Get<LenderCalls>().StatementsAsync(
                    visit, deal.Investor, deal.OrganizationDid, InvestAction.AnnounceFunding, arguments, call.Command);
                // Statements are taken only in the visits' turns, which keep them in order.
                return await call.Get<LenderVisit>().VisitAsync(visit, met);
            }, call.Node.Stopping);
        }
        catch (PeerLostException)
        {
            throw new RefusedError(Codes.RailUnavailable, "The lender's node does not answer. Try again later.");
        }
        catch (RefusedError refused)
        {
            throw new RefusedError(Codes.RailUnavailable, $"The lender has refused: {refused.Refusal.ToPhrase()}");
        }
    }
}
