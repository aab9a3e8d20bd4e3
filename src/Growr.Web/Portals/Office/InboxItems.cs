using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Reports;

namespace Growr.Web.Portals.Office;

/// <summary>Collects what waits for approval from each <see cref="InboxSource"/> that a feature has added.</summary>
internal sealed class InboxItems(OfficePage page, IReadOnlyList<LendingFigures> figures)
{
    /// <summary>A source reads only this many of its kind.</summary>
    public const int KindMax = 10;

    public List<InboxItem> Found { get; } = [];

    /// <summary>True if a kind has more than were read.</summary>
    public bool HasMore { get; set; }

    public Visit Visit => page.Visit;

    public IReadOnlyList<LendingFigures> Figures => figures;

    public static async Task<InboxItems> FindAsync(OfficePage page, IReadOnlyList<LendingFigures> figures, bool isWhole)
    {
        var inbox = new InboxItems(page, figures);
        foreach (var source in page.Visit.Added<InboxSource>().Where(one => isWhole || one.IsOnToday))
            await source.FindAsync(inbox);
        return inbox;
    }

    public Task AddAsync(ApprovalRule rule, ActorId by, string title, string path, InboxDetails details) =>
        AddAsync(rule, by, title, path, () => Task.FromResult(details));

    /// <summary>Adds a proposal. Its rule says whether the admin who looks can confirm it.</summary>
    public async Task AddAsync(
        ApprovalRule rule, ActorId by, string title, string path, Func<Task<InboxDetails>> details)
    {
        var needed = rule.Under(Visit.Organization!.ApprovalPolicy);
        var first = needed == Approvers.TwoPersons ? await Visit.AskAsync(new GetUser(by)) : null;
        var refusal =
            ApprovalRule.RefusalOf(needed, new(by, first?.SetUpBy ?? []), new(Visit.Me!.Id, Visit.Me.SetUpBy));
        Found.Add(new(title, path, by, refusal is null) { Details = details });
    }

    public bool IsApart(User admin) => page.IsApart(admin);

    public List<TItem> Some<TItem>(Page<TItem> first) where TItem : class
    {
        HasMore |= first.PageInfo.HasNextPage;
        return first.Items();
    }

    public async Task<LoanRow?> RowAsync(LoanKey key) =>
        await Visit.AskAsync(new GetLoan(key)) is { } loan ? (await page.RowsAsync([loan]))[0] : null;
}

/// <summary>One kind of request in the inbox. A feature adds it to the node.</summary>
/// <param name="FindAsync">Adds the requests that wait.</param>
/// <param name="IsOnToday">False for a kind that Today only counts.</param>
internal sealed record InboxSource(Func<InboxItems, Task> FindAsync, bool IsOnToday = true);
