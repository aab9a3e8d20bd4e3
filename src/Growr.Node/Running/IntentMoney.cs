using System.Globalization;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;

namespace Growr.Node.Running;

/// <summary>
/// Tells an investment intent what the account of its project counts: after each movement, and at the end of each day in case that was cut short. The account's
/// word is whole each time, so telling it twice changes nothing.
/// </summary>
internal static class IntentMoney
{
    /// <returns>The answer of the intent; null when there is nothing to tell, or nobody.</returns>
    public static async Task<CommandReply?> TellAsync(GrowrNode node, TenantId tenant, ProjectKey project, IntentId intent, DateOnly today)
    {
        if (await node.Funding.Find(tenant, project) is not { } account) return null;
        var loans = account.Rows.Any(one => one.Row.SharesByTime && one.Row.IntentId == intent.Value)
            ? await node.Get<IFundedLoans>().SumsAsync(tenant, account, today)
            : null;
        if (InvestedCapital.Of(account, intent, today, loans) is not { } capital) return null;
        // The organization's own name of a deal, from before there were intents.
        if (await node.Intents.Find(tenant, intent) is null) return null;
        var id = new CommandId(string.Create(CultureInfo.InvariantCulture, $"capital:{intent.Value.Split('.')[^1]}:{account.Version}:{today:yyyyMMdd}"));
        // A write-off can end a junior claim without changing the account.
        if (loans is not null && capital.IsSettled) id = new($"{id}:settled");
        var told = await node.Intents.Send(new IntentCommands.NoteCapital(IntentGateway.IdOf(tenant, intent), id, ActorId.System, intent, capital));
        if (told is Replies.Done done) await node.BooksOf(tenant).ShowAsync(IntentGateway.IdOf(tenant, intent), done.Version);
        return told;
    }

    /// <summary>Ends a day for what is between an investor and a project. It hears of all money first, so that no intent ends whose money came.</summary>
    public static async Task<CommandReply> EndDayAsync(GrowrNode node, EntityId id, CommandId command, DateOnly on)
    {
        try
        {
            if (await node.Intents.Find(id) is not { } view) return new Replies.Done(command, 0);
            foreach (var intent in view.Intents.Where(one => one.Status is IntentStatus.Signed or IntentStatus.Funded or IntentStatus.Settled))
                if (await TellAsync(node, id.Tenant, intent.ProjectKey, intent.Id, on) is Replies.Refused refused) return refused;
            var until = await node.Projects.Find(id.Tenant, view.Intents[0].ProjectKey) is { Status: not ProjectStatus.Closed } open ? open.Offer.EndDate : on;
            // Should the project's end move before this is done again, it is another command.
            return await node.Intents.Send(new IntentCommands.EndDay(id, new CommandId($"{command}:{until:yyyy-MM-dd}"), ActorId.System, on, until) { IdleBefore = await IdleBeforeAsync(node, id.Tenant, on) });
        }
        catch (AskTimeoutException)
        {
            return new Replies.Refused(command, new Refusal(Codes.Timeout,
                "There was no answer in time. Send the same request again.") { Retryable = true });
        }
    }

    private static async Task<DateTimeOffset?> IdleBeforeAsync(GrowrNode node, TenantId tenant, DateOnly on) =>
        !node.IsSandbox(tenant) ? null
        : (await node.Dates.FindAsync(tenant))?.EndOf(on.AddDays(-Intent.IdleDaysMax)) ?? DateTimeOffset.MinValue;
}
