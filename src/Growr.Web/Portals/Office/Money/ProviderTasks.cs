using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Wording;
using Growr.Features.Rails;
using Growr.Web.Portals.Office.Spending;

namespace Growr.Web.Portals.Office;

/// <summary>What Today asks an admin to do about providers.</summary>
internal static class ProviderTasks
{
    public static async Task<List<(string Path, string Text)>> FindAsync(Visit visit)
    {
        var (T, tasks) = (visit.Words, new List<(string Path, string Text)>());
        var rails = await visit.AskAsync(new ListRails());
        tasks.AddRange(await WalletTasks.FindAsync(visit, rails));
        foreach (var rail in rails.Where(one => one.Wallet is null))
            foreach (var advice in rail.Refusals.Select(one => one.Advice).Distinct())
                tasks.Add(("office/money/providers", $"{rail.Title}: {T.Say(advice)}"));
        // Only those that are on their way, in doubt or failed.
        var payouts = await Lists.AllAsync<SentMoney>(async after =>
            await visit.AskAsync(new ListPayouts { First = 100, After = after }));
        foreach (var advice in payouts.Where(one => one.Status == PayoutStatus.Failed).Select(one => one.Advice)
            .OfType<string>().Except(rails.SelectMany(rail => rail.Refusals).Select(one => one.Advice)))
            tasks.Add(("office/money/mobile", $"{T.Name("PayoutFailed")}: {T.Say(advice)}"));
        foreach (var rail in rails.Where(one => one.NeedsNewAddress))
            tasks.Add(("office/money/providers",
                T["An admin has left: make a new secret address for {0}", rail.Title]));
        var count = (await visit.AskAsync(new ListUnmatchedRepayments { First = 1 })).TotalCount
            + (await visit.AskAsync(new ListPromptsWithoutReceipt { First = 1 })).TotalCount
            + payouts.Count(one => one.Doubt is not null || one.Status == PayoutStatus.Failed);
        if (count > 0)
            tasks.Add(("office/money/mobile",
                T.Count(
                    count, "{0} payment by mobile money needs review", "{0} payments by mobile money need review")));
        tasks.AddRange(await PayoutTasks.ForTodayAsync(visit));
        if (await visit.AskAsync(new GetMessageProblem()) is { } problem)
            tasks.Add(("office/people", problem == MessageProblem.NoCredit
                ? T["The credit for text messages is used up. Tell the operator."]
                : T["Text messages are not set up correctly. Tell the operator."]));
        return tasks;
    }

    public static string PauseOf(Words T, RailView rail) => rail.Wallet is null
        ? T["Paused after a restore. Connect again, then reconcile a statement."]
        : T["Paused after a restore. Connect a wallet, or look for payments."];
}
