using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Node.Lists;

namespace Growr.Node.Running;

/// <summary>Ends a day for the account of a project with senior terms.</summary>
internal static class SeniorDays
{
    public const int ReadingsMax = 5;

    public static async Task<CommandReply> EndAsync(GrowrNode node, EntityId funds, CommandId command, DateOnly on)
    {
        var (tenant, project, next) = (funds.Tenant, new ProjectKey(funds.Key), on.AddDays(1));
        try
        {
            if (await node.Funding.Find(tenant, project) is not { Senior: { } before } account)
                return new Replies.Done(command, 0);
            if (before.Today < next && !before.IsOver())
            {
                if (await JudgeAsync(node, funds, command, async () =>
                        (await ProjectCapital.OfAsync(node, tenant, project))
                            .OutlookOn(node.Journal, account.Currency, next)) is Replies.Refused refused)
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

    /// <summary>
    /// Reads the loans again if the account has changed meanwhile. Money that moves between the two would count twice
    /// or not at all, and so hide a breach or invent one.
    /// </summary>
    /// <remarks>
    /// LIMIT: a project that never rests is judged by the last reading, and a payment whose steps are under way can be
    /// in only one of the two.
    /// </remarks>
    public static async Task<CommandReply> JudgeAsync(
        GrowrNode node, EntityId funds, CommandId command, Func<Task<LoanOutlook>> readLoans)
    {
        for (var reading = 1; ; reading++)
        {
            var version = (await node.Funding.Find(funds.Tenant, new(funds.Key)))!.Version;
            var end = new SeniorCommands.EndDay(funds, command, ActorId.System, await readLoans());
            var reply = await node.Funding.Send(reading < ReadingsMax ? end with { ExpectedVersion = version } : end);
            if (reading == ReadingsMax || reply is not Replies.Refused { Refusal.Code: Codes.Conflict })
                return reply;
        }
    }
}

/// <summary>Tells a project's admins and investors of its new state.</summary>
internal interface IHealthLetters
{
    Task TellAsync(TenantId tenant, FundingView account);
}
