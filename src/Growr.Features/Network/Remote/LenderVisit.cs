using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Network.Remote;

/// <summary>What a visit does for our investors: it delivers their waiting steps, and asks for statements.</summary>
internal sealed class LenderVisit(
    RemoteIntents intents, MetLenders lenders, LenderCalls calls, StatementIntake statements, Holders holders,
    LineDelivery lines, RemoteLines ledgers, TimeProvider clock) : IVisitStep
{
    // Two visits at once could hand in their statements in the wrong order, and the lender would seem behind.
    private readonly ConcurrentDictionary<(string, string), SemaphoreSlim> _turns = [];

    public async Task<bool> VisitAsync(NodeVisit visit)
    {
        var hasNews = false;
        foreach (var met in await lenders.AtAsync(visit.Node.Did))
            hasNews |= await VisitAsync(visit, met);
        return hasNews;
    }

    public async Task MissedAsync(KnownNode missed, CancellationToken stop)
    {
        foreach (var met in await lenders.AtAsync(missed.Did))
            await TellAsync(met, await intents.OfAsync(met));
    }

    /// <returns>True if a statement was new.</returns>
    public async Task<bool> VisitAsync(NodeVisit visit, MetLenderRow met)
    {
        var turn = _turns.GetOrAdd((met.OrganizationDid, met.HolderId), _ => new(1));
        await turn.WaitAsync(visit.Stop);
        try
        {
            var intake = await TalkAsync(visit, met);
            await lenders.ChangeAsync(met, row => row.HasBadAnswer = (intake & ~Intake.News) != Intake.None);
            return intake.HasFlag(Intake.News);
        }
        catch (RefusedError refused)
        {
            // The next visit asks again. Other investors are still served on this one.
            await lenders.ChangeAsync(met, row => row.HasBadAnswer |= !refused.Refusal.Retryable);
            return false;
        }
        finally
        {
            turn.Release();
        }
    }

    private async Task<Intake> TalkAsync(NodeVisit visit, MetLenderRow met)
    {
        var (investor, deals) = (await holders.FindAsync(new(met.HolderId)), await intents.OfAsync(met));
        if (investor is null && !await ledgers.BindAsync(deals))
            return Intake.None;
        await TellAsync(met, deals);
        // What a former host is told would be lost, so steps and lines wait for the right one.
        if (!await lenders.IsAtAsync(met, visit.Node))
            return Intake.None;
        var (intake, givenUp) = (Intake.None, new List<RemoteIntentCommands.GiveUp>());
        foreach (var deal in deals.Where(one => one.State.Step is not null))
        {
            if (ObstacleOf(deal, investor) is { } obstacle)
                givenUp.Add(new(
                    deal.Entity, NewId(), ActorId.System, deal.State.Step!.Id, intents.Seal(deal.Id, obstacle)));
            else if (await DeliverAsync(visit, deal, investor!) is { } answer)
                intake |= await statements.TakeAsync(visit, met, answer, deal);
        }
        var all = await calls.StatementsAsync(
            visit, new(met.HolderId), met.OrganizationDid, InvestAction.Statements, []);
        intake |= await statements.TakeAsync(visit, met, all, stepped: null);
        // An earlier try may have arrived, which only good statements can show.
        foreach (var end in intake.HasFlag(Intake.BadStatement) ? [] : givenUp)
            await intents.SendAsync(end);
        return intake.HasFlag(Intake.BadStatement) ? intake : intake | await lines.SendAsync(visit, met);
    }

    /// <summary>Why a step is not sent any more; null if it is.</summary>
    private Refusal? ObstacleOf(RemoteDeal deal, Holder? investor) =>
        deal.State.Step!.IsOverdue(clock.GetUtcNow())
            ? new Refusal(Codes.Timeout, "The lender did not take your step within 25 days. You can take it again.")
        : investor is not { IsActive: true }
            ? new Refusal(Codes.UserBlocked, "Your step was not sent, because your account was blocked.")
        : deal.State.Step.Commits && deal.Lender.IsInConflict ? MetLenders.InConflict
        : null;

    /// <returns>Null if the lender refuses.</returns>
    private async Task<SentStatements?> DeliverAsync(NodeVisit visit, RemoteDeal deal, Holder investor)
    {
        var step = deal.State.Step!;
        try
        {
            return await calls.StatementsAsync(
                visit, deal.Investor, deal.OrganizationDid, Enum.Parse<InvestAction>($"{step.Action}"),
                ArgumentsOf(step, intents.Open<JsonObject>(deal.Id, step.Arguments), investor), step.Id);
        }
        catch (RefusedError refused)
        {
            if (!refused.Refusal.Retryable)
                await intents.SendAsync(new RemoteIntentCommands.EndStep(
                    deal.Entity, NewId(), ActorId.System, step.Id, intents.Seal(deal.Id, refused.Refusal)));
            return null;
        }
    }

    // Name and contact are not in the step, so that they go when the account is erased.
    private static JsonObject ArgumentsOf(RemoteStep step, JsonObject typed, Holder investor)
    {
        if (step.Action is RemoteAction.RequestInvitation or RemoteAction.AcceptInvitation)
            (typed["name"], typed["contact"]) = (investor.Name, investor.Contact);
        if (investor.Company is { } company
            && step.Action is not (RemoteAction.SignContract or RemoteAction.WaiveBreach))
            typed["company"] = JsonSerializer.SerializeToNode(company, PeerJson.WithoutNulls);
        if (step.Action != RemoteAction.RequestInvitation)
            typed["intentId"] = step.Before!.Id.Value;
        if (step.Action == RemoteAction.WithdrawIntent)
            typed.Remove("reason");
        return typed;
    }

    /// <summary>Sends one letter for each conflict, each dispute about the host, and each change of host.</summary>
    private async Task TellAsync(MetLenderRow met, List<RemoteDeal> deals)
    {
        if (deals is not [{ Lender: var lender } first, ..])
            return;
        var (told, hosts) = ((await lenders.FindAsync(met.OrganizationDid, new(met.HolderId)))!, lender.Hosts);
        // The column has milliseconds.
        var hasChanged = hosts.ChangedAt?.ToUnixTimeMilliseconds() != told.ToldOfChangeAt?.ToUnixTimeMilliseconds();
        (Notice Notice, bool IsDue)[] all =
        [
            (Notice.LenderInConflict, lender.IsInConflict && !told.IsToldOfConflict),
            (Notice.LenderAtOtherHost, hosts.IsDisputed && !told.IsToldOfOtherHost),
            (Notice.LenderChangedHost, hasChanged),
        ];
        foreach (var (notice, _) in all.Where(one => one.IsDue))
            await holders.TellAsync(notice, new(met.HolderId), new(first.Id));
        if (hasChanged || (lender.IsInConflict, hosts.IsDisputed) != (told.IsToldOfConflict, told.IsToldOfOtherHost))
            await lenders.ChangeAsync(met, row => (row.IsToldOfConflict, row.IsToldOfOtherHost, row.ToldOfChangeAt) =
                (lender.IsInConflict, hosts.IsDisputed, hosts.ChangedAt));
    }

    private static CommandId NewId() => new(Ids.NewRandom());
}
