using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Node.Lists;

namespace Growr.Node.Running;

/// <summary>Ends a day for the account of a project with senior terms.</summary>
internal static class SeniorDays
{
    /// <summary>Whether each day must find the project's loans as they were on it. True if its account is silent.
    /// </summary>
    public static async Task<bool> AreJudgedAsync(GrowrNode node, TenantId tenant, ProjectKey project)
    {
        try
        {
            return await node.Funding.Find(tenant, project) is { Senior: not null };
        }
        catch (Exception fault) when (fault is AskTimeoutException or StorageException)
        {
            return true;
        }
    }

    public static async Task<CommandReply> EndAsync(GrowrNode node, EntityId funds, CommandId command, DateOnly on)
    {
        var (tenant, project, next) = (funds.Tenant, new ProjectKey(funds.Key), on.AddDays(1));
        try
        {
            if (await node.Funding.Find(tenant, project) is not { Senior: { } before } account)
                return new Replies.Done(command, 0);
            if (before.Today < next && !before.IsOver())
            {
                var loans = (await ProjectCapital.OfAsync(node, tenant, project))
                    .OutlookOn(node.Journal, account.Currency, next);
                if (!before.Bounced.IsEmpty && await RevisedContractsAsync(node, tenant, account) is [_, ..] revised)
                    loans = loans with { RevisedContracts = [.. revised] };
                if (await node.Funding.Send(new SeniorCommands.EndDay(funds, command, ActorId.System, loans))
                    is Replies.Refused refused)
                    return refused;
                account = (await node.Funding.Find(tenant, project))!;
            }
            // A day that was cut short is ended again, so no letter is lost.
            if (account.Senior!.Since == next)
                await node.Get<IHealthLetters>().TellAsync(tenant, account);
            return new Replies.Done(command, account.Version);
        }
        catch (Exception fault) when (fault is AskTimeoutException or StorageException)
        {
            return new Replies.Refused(command, new Refusal(Codes.Timeout,
                "There was no answer in time. Send the same request again.")
            { Retryable = true });
        }
    }

    private static async Task<List<string>> RevisedContractsAsync(GrowrNode node, TenantId tenant, FundingView account)
    {
        var revised = new List<string>();
        foreach (var id in account.ContractedIntents())
            if (await node.Intents.Find(tenant, new(id)) is { Contract.Commitment: var signed }
                && signed.HasRevisedTerms())
                revised.Add(id);
        return revised;
    }
}

/// <summary>Tells a project's admins and investors of its new state.</summary>
internal interface IHealthLetters
{
    Task TellAsync(TenantId tenant, FundingView account);
}
