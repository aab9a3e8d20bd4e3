using System.Text.RegularExpressions;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Texts;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>
/// Tells the members on a sheet what was and was not recorded for them, or has them visited. It runs when a sheet
/// changes and when a day begins, and settles the rows of sheets that need nothing more.
/// </summary>
internal sealed partial class SheetJob(
    GrowrNode node, AccountsStore store, SheetIndex index, LoanLookup lookup, TextQueue texts, Outbox outbox,
    MemberVisits visits, Guarantors guarantors) : Job<TenantId>("sheets")
{
    public override IReadOnlyCollection<string> Kinds { get; } = [Sheet.Kind, EntityKinds.Days];

    public override TimeSpan FindEvery => TimeSpan.FromHours(1);

    public override async Task<IEnumerable<TenantId>> FindAsync() => (await store.DoAsync(db =>
        db.Sheets.Where(row => !row.IsSettled).Select(row => row.TenantId).Distinct().ToListAsync()))
        .Select(id => new TenantId(id));

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        var rows = await index.RowsAsync(key, isSettled: false);
        foreach (var row in rows)
        {
            stop.ThrowIfCancellationRequested();
            if (await index.FindAsync(key, row.Id) is not { } sheet)
                await store.ChangeAsync(db => Unchanged(db, row).ExecuteDeleteAsync(stop));
            else if (sheet.Status != SheetStatus.Booking)
                await FollowAsync(key, row, sheet);
        }
        return rows is [] ? Next.Done : Next.OnEvent;
    }

    /// <summary>The words for a line's news; null if the sheet or the loan has overtaken it.</summary>
    public async Task<string?> WriteAsync(User to, SheetText about)
    {
        var tenant = to.Tenant;
        var today = await node.TodayAsync(tenant);
        if (await index.FindAsync(tenant, about.Sheet) is not { } sheet || SheetNews.IsCalledOff(sheet, today)
            || SheetNews.Of(sheet, today).FirstOrDefault(one => one.Id == about.News) is not { } news
            || await PayerAsync(tenant, news.Line) is not var (loan, _) || await HasLapsedAsync(loan, sheet.On, news))
            return null;
        // A borrower who has paid in another way that day has its receipt, and would be misled.
        var guarantee = news.Line.Loan.Guarantee;
        if (news.Kind == SheetNewsKind.None
            && loan.Payments.Any(paid => !paid.IsReversed && paid.On == sheet.On && paid.Guarantee == guarantee))
            return null;
        var words = PhoneTexts.Of(to.Locale);
        var office = PhoneIn(node.FindOrganization(tenant)!.HelpContact) ?? words.Say("sheet.office");
        var id = (guarantee is null ? "sms.sheet" : "sms.guarantee")
            + (news.Kind == SheetNewsKind.None ? ".none" : ".noted");
        var ofGuarantee = guarantee is null ? [] : GuarantorTexts.ValuesOf(
            (await lookup.BorrowerOfAsync(tenant, loan))?.Name,
            (await guarantors.OfAsync(loan, guarantee.Value)).Figures);
        return words.Message(id, outbox.NameOf(tenant),
            [("inst", news.Line.Paid), ("due", sheet.On), ("office", office), .. ofGuarantee]);
    }

    /// <summary>The phone number in what an organization has written about where to get help.</summary>
    public static string? PhoneIn(string? contact) => Phone().Match(contact ?? "") is { Success: true } found
        ? found.Value
        : null;

    private async Task FollowAsync(TenantId tenant, SheetRow row, SheetView sheet)
    {
        await MeetingDays.FollowAsync(node, tenant, sheet);
        var (today, told) = (await node.TodayAsync(tenant), row.Told.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        var news = SheetNews.Of(sheet, today).Where(one => !told.Contains(one.Id)).ToList();
        var isCalledOff = SheetNews.IsCalledOff(sheet, today);
        foreach (var one in isCalledOff ? [] : news)
            await TellAsync(tenant, sheet, one);
        var ids = told.Concat(news.Select(one => one.Id)).ToList();
        if (!SheetNews.IsAwaited(sheet, today) && !isCalledOff && !told.Contains(Drawn))
        {
            await visits.DrawAsync(tenant, sheet, await UnreachedAsync(tenant, sheet));
            ids.Add(Drawn);
        }
        var (all, isSettled) = (string.Join(' ', ids), sheet is { Status: not SheetStatus.Open, NeedsAdmin: false });
        if (isSettled || all != row.Told)
            await store.ChangeAsync(db => Unchanged(db, row).ExecuteUpdateAsync(set => set
                .SetProperty(one => one.Told, all).SetProperty(one => one.Status, sheet.Status)
                .SetProperty(one => one.IsSettled, isSettled)));
    }

    private async Task TellAsync(TenantId tenant, SheetView sheet, SheetNews news)
    {
        if (await PayerAsync(tenant, news.Line) is not var (loan, to) || await HasLapsedAsync(loan, sheet.On, news))
            return;
        if (news.Kind == SheetNewsKind.Short)
        {
            if (news.Line.Paid < news.Line.Sent || !HasPaidOtherwise(loan, sheet.On, await node.TodayAsync(tenant)))
                await visits.AddShortAsync(sheet, to, news.Turn, texts.Reaches(to));
        }
        else
            await texts.AddAsync(to, $"{sheet.Id}:{news.Id}", MessageKind.News, new SheetText(sheet.Id, news.Id));
    }

    /// <summary>Whether a guarantor has left nothing unpaid at the meeting, whatever her line was opened with.
    /// </summary>
    private async Task<bool> HasLapsedAsync(LoanView loan, DateOnly meetingOn, SheetNews news) =>
        news is { Kind: not SheetNewsKind.Noted, Line.Loan.Guarantee: { } number } && news.Line.Paid >= news.Line.Sent
        && !loan.Payments.Any(paid => !paid.IsReversed && paid.On > meetingOn)
        && (await guarantors.OfAsync(loan, number)).Figures.Due.IsZero;

    // A payment after the meeting must not hide one that the agent has kept. A deposit is due beside the schedule.
    private static bool HasPaidOtherwise(LoanView loan, DateOnly meetingOn, DateOnly today) =>
        loan.Schedule.All(line => line.Due > meetingOn || line.SettledOn <= meetingOn)
        && !(loan.AmountDue > loan.Schedule.Where(line => line.Due <= today)
            .Aggregate(Money.Zero(loan.ContractAmount.Currency), (sum, line) => sum + line.Unpaid()));

    private async Task<List<User>> UnreachedAsync(TenantId tenant, SheetView sheet)
    {
        var people = new List<User>();
        foreach (var line in sheet.Lines)
            if (await PayerAsync(tenant, line) is var (_, person) && !texts.Reaches(person))
                people.Add(person);
        return people;
    }

    private async Task<(LoanView Loan, User Person)?> PayerAsync(TenantId tenant, SheetLine line) =>
        await node.Lending.Find(tenant, line.LoanKey, await node.TodayAsync(tenant)) is { } loan
        && await guarantors.PersonAsync(loan, line.Loan.Guarantee) is { } person
            ? (loan, person)
            : null;

    private static IQueryable<SheetRow> Unchanged(AccountsDb db, SheetRow read) =>
        db.Sheets.Where(row => row.Id == read.Id && row.Version == read.Version);

    [GeneratedRegex(@"\+?[0-9](?:[ .-]?[0-9]){6,14}")]
    private static partial Regex Phone();

    private const string Drawn = "drawn";
}

/// <summary>The <see cref="SheetNews"/> of this ID, as a text message.</summary>
internal sealed record SheetText(string Sheet, string News) : TextCause
{
    public override Task<string?> WriteAsync(GrowrNode node, User to) => node.Get<SheetJob>().WriteAsync(to, this);
}
