using System.Net;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Payments;
using Growr.Host.Tests.Web.Portals;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Simulation;

/// <summary>Compares tasks and text messages with <see cref="Reasons"/>. Words without a known reason fail too.
/// </summary>
internal sealed partial class ReasonCheck
{
    private readonly Dictionary<Office, long> _expired = [];

    public SortedSet<string> Faults { get; } = [];

    /// <summary>How often each pattern has fitted.</summary>
    public Dictionary<string, int> Tasks { get; } = [];

    public Dictionary<string, int> Texts { get; } = [];

    public async Task InboxAsync(Office office, PageClient admin)
    {
        var pending = (await office.AskAsync(new ListPayments(Waiting: true) { First = PageMax })).Items();
        var intents = await IntentsAsync(office);
        foreach (var (words, path) in TasksOn(await admin.GetAsync("office/inbox")))
            if (path.Split('/') is ["office", "loans", var key])
                Judge(Reasons.OfTasks, Tasks, await ClaimAsync(office, words, new(key), Named(words)) with
                {
                    Pending = pending.FindAll(payment => payment.Facts.LoanKey.Value == key),
                });
            else if (path.EndsWith("/investors", StringComparison.Ordinal)
                && intents.FindAll(intent => IsNamed(words, intent.Investor)) is [_, ..] named)
                Judge(Reasons.OfTasks, Tasks, new(words) { Intents = named });
            else if (words.EndsWith(" not paid out yet", StringComparison.Ordinal))
                await CountPayoutsAsync(office, words);

        static Func<GuaranteeShown, bool> Named(string words) => given => IsNamed(words, given.Guarantor?.Name);
    }

    public async Task InvestorAsync(Office office, ActorId investor, PageClient browser)
    {
        var own = (await IntentsAsync(office)).FindAll(intent => intent.InvestorId == investor);
        foreach (var (words, path) in TasksOn(await browser.GetAsync("invest")))
            if (path.EndsWith("/intent", StringComparison.Ordinal))
                Judge(Reasons.OfTasks, Tasks, new(words) { Intents = own });
    }

    /// <summary>Writes each message as the queue would now, if the gateway had been away since its event.</summary>
    public async Task TextsAsync(Office office)
    {
        var gate = office.Host.Gate;
        var news = gate.Get<BorrowerNews>();
        foreach (var stored in gate.Node.Journal.Read(office.Tenant, _expired.GetValueOrDefault(office), 100_000))
        {
            var (happened, key) = (stored.Event, new LoanKey(stored.Entity.Key));
            if (happened.Meta.At + TextQueue.NewsFor <= office.Host.Clock.GetUtcNow())
            {
                _expired[office] = stored.Offset;
                continue;
            }
            if (BorrowerNews.IsTold(happened) && await news.OfAsync(stored) is { } own)
                Judge(Reasons.OfTexts, Texts, await ClaimAsync(office, own.Text, key, _ => false));
            if (GuarantorTexts.IsTold(happened))
                foreach (var (to, text, _) in await gate.Get<GuarantorTexts>().OfAsync(stored))
                    Judge(Reasons.OfTexts, Texts,
                        await ClaimAsync(office, text, key, one => one.Guarantor?.Id == to.Id));
        }
        var today = await gate.Node.TodayAsync(office.Tenant);
        var weekAgo = today.AddDays(-7);
        foreach (var loan in await LoansAsync(office))
            if (await news.ReminderAsync(office.Tenant, new(loan.Key, weekAgo, today, weekAgo)) is var (_, reminder))
                Judge(Reasons.OfTexts, Texts, new(reminder) { Loan = loan });
    }

    public static async Task<List<LoanView>> LoansAsync(Office office) =>
        (await office.AskAsync(new ListLoans { First = PageMax })).Items();

    public static async Task<List<IntentView>> IntentsAsync(Office office) =>
        (await office.AskAsync(new ListIntents { First = PageMax })).Items();

    private async Task CountPayoutsAsync(Office office, string words)
    {
        var ready = 0;
        foreach (var loan in await LoansAsync(office))
            if (loan is { Status: LoanStatus.Approved, Signature: not null, PayoutUnderWay: null }
                && loan.MisenteredPayout is null && await office.AskAsync(new GetPayoutObstacle(loan.Key)) is null)
                ready++;
        Judge([("not paid out", _ => words.StartsWith($"{ready} ", StringComparison.Ordinal))], Tasks, new(words));
    }

    private static async Task<Claim> ClaimAsync(
        Office office, string words, LoanKey key, Func<GuaranteeShown, bool> isMeant)
    {
        // An application that the criteria decline never becomes a loan.
        if (await office.AskAsync(new GetLoan(key)) is not { } loan)
            return new(words);
        var security = loan.Security is null ? null : await office.AskAsync(new GetLoanSecurity(key));
        return new(words) { Loan = loan, Guarantee = security?.Guarantees.LastOrDefault(isMeant)! };
    }

    private void Judge((string Words, Func<Claim, bool> Holds)[] reasons, Dictionary<string, int> met, Claim claim)
    {
        if (Array.Find(reasons, one => Regex.IsMatch(claim.Words, one.Words)) is not ({ } pattern, var holds))
        {
            Faults.Add($"no reason is known for \"{claim.Words}\"");
            return;
        }
        met[pattern] = met.GetValueOrDefault(pattern) + 1;
        var isTrue = false;
        if (Record.Exception(() => isTrue = holds(claim)) is not null || !isTrue)
            Faults.Add($"\"{claim.Words}\" has outlived its reason: {claim.Loan?.Status}, "
                + $"{claim.Loan?.DaysPastDue} days late, {claim.Guarantee?.Status} {claim.Guarantee?.Figures} "
                + string.Join(' ', claim.Intents.Select(intent => intent.Status)));
    }

    private static bool IsNamed(string words, string? name) => name is not null && Regex.IsMatch(words, $@"{name}\b");

    private static IEnumerable<(string Words, string Path)> TasksOn(PageClient.Shown page) =>
        from task in Listed().Matches(page.Html).Concat(Request().Matches(page.Html))
        let words = page with { Html = task.Groups["words"].Value }
        select (words.Text.Trim(), WebUtility.HtmlDecode(task.Groups["path"].Value));

    [GeneratedRegex("""<li[^>]*>\s*<a href="(?<path>[^"]*)">(?<words>(\s*<span[^>]*>[^<]*</span>)?[^<]*)""")]
    private static partial Regex Listed();

    [GeneratedRegex("""(?s)card request">\s*<h3>(?<words>[^<]*)((?!</section>).)*?href="(?<path>[^"]*)""")]
    private static partial Regex Request();

    private const int PageMax = 100;
}
