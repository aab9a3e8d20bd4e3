using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Ledgers;
using Growr.Features.Network.Following;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>Checks the statements of a lender, keeps them, and tells the entities.</summary>
internal sealed class StatementIntake(
    RemoteIntents intents, RemotePapers papers, ContractIntake contracts, LenderCalls calls, AccountsStore store,
    NetworkMetrics metrics, TimeProvider clock, Holders holders, AttemptLimits limits, AccountKeys keys,
    RemoteLines lines, FollowedBooks books, WarningJob warnings, MetLenders lenders)
{
    /// <param name="visit">The visit that brought them.</param>
    /// <param name="met">Whose they are.</param>
    /// <param name="sent">The answer.</param>
    /// <param name="stepped">The deal whose step was answered; null for the answer to <c>statements</c>.</param>
    public async Task<Intake> TakeAsync(NodeVisit visit, MetLenderRow met, SentStatements sent, RemoteDeal? stepped)
    {
        var (did, intake) = (calls.KeyOf(new(met.HolderId), met.OrganizationDid).Did(), Intake.None);
        var stated = new HashSet<ProjectKey>();
        // A former host can hold back its answer until it has been left.
        if (!await lenders.IsAtAsync(met, visit.Node))
            return intake;
        if (sent.Statements.Count > RemoteIntents.ProjectsMax
            && sent.Statements.Count > RemoteIntents.ProjectsMax + (await intents.OfAsync(met)).Count)
            return Refused();
        foreach (var text in sent.Statements)
            intake |= StatementCheck.Read(text, met.OrganizationDid, did) is { } read && stated.Add(read.ProjectKey)
                && await intents.OpenAsync(met, read.ProjectKey, read.ProjectName, read.Currency) is { } deal
                    ? await TakeAsync(visit, deal, read, text, deal.Id == stepped?.Id ? stepped.State.Step!.Id : null)
                    : Refused();
        if (intake.HasFlag(Intake.BadStatement))
            return intake;
        if (stepped is not null)
            return stated.Contains(stepped.ProjectKey) ? intake : intake | Refused();
        foreach (var deal in await intents.OfAsync(met))
            if (!stated.Contains(deal.ProjectKey) && deal.State.Latest is not null)
                await intents.SendAsync(Heard(deal, null));
        return intake;
    }

    private async Task<Intake> TakeAsync(
        NodeVisit visit, RemoteDeal deal, Statement statement, string text, CommandId? step)
    {
        var facts = statement.Facts();
        // Kept each day, the statements of all settled investments would use up the room for those that are open.
        if (facts != deal.State.Latest && !facts.IsFunded
            && await papers.StatementAsync(deal, deal.State.Latest) is { } last && statement.RepeatsSettled(last))
            facts = deal.State.Latest!;
        var isNew = facts != deal.State.Latest;
        // A busy lender's statement changes with every payment, and the room for its papers must last the day.
        var pause = text.Length > StatementParts.CharsMax ? LongStep : SlowStep;
        if (isNew && deal.State.Step is null && deal.Row.HeardAt > clock.GetUtcNow() - pause
            && await papers.IsHalfFullAsync(deal))
            return Intake.None;
        // One in another currency is not believed, but it is signed, and so it is evidence too.
        if ((isNew && !await papers.KeepAsync(deal, facts, text)) || statement.Currency.Code != deal.Row.Currency)
            return Refused();
        if (isNew && !await lines.LearnAsync(deal, statement))
            return Refused();
        if (isNew && !facts.IsFunded && deal.State.Kept is { IsFunded: true })
            await books.ShelveAsync(deal.OrganizationDid, deal.ProjectKey, deal.Id);
        // Contracts come first, so that the investor never sees a hash without its document.
        var intake = await contracts.FetchAsync(visit, deal, statement, isNew) ? Intake.None : Intake.BadContract;
        var now = clock.GetUtcNow();
        if (isNew || deal.Row.HeardAt is not { } heard || (now - heard).Duration() >= HeardStep)
            await store.ChangeAsync(db => db.RemoteIntents.Where(row => row.Id == deal.Id)
                .ExecuteUpdateAsync(set => set
                    .SetProperty(row => row.HeardAt, now).SetProperty(row => row.StatementChars, (long)text.Length)));
        if (isNew && await papers.StatementAsync(deal, deal.State.Latest) is { } before)
        {
            if (statement.Approvals.IsWarningAfter(before.Approvals))
                await TellAsync(Notice.LenderRelaxes, "lender relaxes", deal, facts);
            if (statement.HasNewLoanTermsAfter(before))
                await TellAsync(Notice.RemoteLoanTermsChanged, "new loan terms", deal, facts);
        }
        var refused = isNew ? await lines.RefusedPaymentsAsync(deal, statement) : null;
        var supersedes = facts != deal.State.Kept && await lines.SupersedesAsync(deal, statement);
        await intents.SendAsync(Heard(deal, facts) with { Answers = step, Refused = refused, Supersedes = supersedes });
        if (isNew || supersedes) warnings.Wake(MembershipRules.Node);
        return isNew ? intake | Intake.News : intake;
    }

    // The limit keeps a lender that changes its word again and again from filling the investor's mailbox.
    private async Task TellAsync(Notice notice, string door, RemoteDeal deal, StatementFacts facts)
    {
        await limits.CountAsync<bool>(keys.Lookup(door, deal.Id), LockPolicy.Resend, async () =>
        {
            await holders.TellAsync(notice, deal.Investor, new(facts.Digest));
            return true;
        });
    }

    private Intake Refused()
    {
        metrics.Refused("statement");
        return Intake.BadStatement;
    }

    private static RemoteIntentCommands.Hear Heard(RemoteDeal deal, StatementFacts? facts) =>
        new(deal.Entity, new(Ids.NewRandom()), ActorId.System, facts);

    // Visits for an open page follow each other closely, and need not each write to the disk.
    private static readonly TimeSpan HeardStep = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan SlowStep = TimeSpan.FromHours(1), LongStep = TimeSpan.FromDays(1);
}

/// <summary>What the answers of a lender have brought.</summary>
[Flags]
internal enum Intake
{
    None = 0,
    News = 1,
    BadStatement = 2,
    BadContract = 4,
}
