using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Reports;

namespace Growr.Web.Portals.Office;

/// <summary>Collects a person's list of work from each <see cref="InboxSource"/> that a feature has added.</summary>
internal sealed class InboxItems(Visit visit, IReadOnlyList<LendingFigures> figures)
{
    /// <summary>A source reads only this many of its kind.</summary>
    public const int KindMax = 10;

    public const string Path = "office/inbox";

    private const string LoanPages = "office/loans/";

    private readonly Dictionary<LoanKey, LoanRow?> _rows = [];

    /// <summary>Requests that wait for a decision, also those that somebody else must make.</summary>
    public List<InboxItem> Found { get; } = [];

    /// <summary>What the person can do without anybody having asked, or without a second person.</summary>
    public List<WorkItem> Tasks { get; } = [];

    /// <summary>The list of work: faults first, then requests, then everyday tasks.</summary>
    public List<WorkItem> Mine => [.. Found.Where(one => one.IsForMe).Concat(Tasks).OrderBy(one => !one.IsWarning)];

    /// <summary>True if a kind has more than were read.</summary>
    public bool HasMore { get; set; }

    public Visit Visit => visit;

    public IReadOnlyList<LendingFigures> Figures => figures;

    public static async Task<InboxItems> FindAsync(Visit visit)
    {
        var inbox = new InboxItems(visit, await visit.AskAsync(new GetLendingFigures()));
        foreach (var source in visit.Added<InboxSource>())
            if (visit.May(source.IsForAgents ? Act.CollectCash : Act.MoveLoans))
                await inbox.AskAsync(source);
        visit.Counts.Note(visit, Path, inbox.Mine.Count);
        return inbox;
    }

    /// <summary>Adds a task that needs no second person.</summary>
    public void Add(string title, string path, int? ageDays = null) =>
        Tasks.Add(new(title, path) { AgeDays = ageDays });

    /// <summary>The age of something that has a business date.</summary>
    public int DaysSince(DateOnly day) => Math.Max(0, visit.Today.DayNumber - day.DayNumber);

    /// <summary>The age of something that has a moment, which a sandbox's business date does not follow.</summary>
    public int DaysSince(DateTimeOffset at) => Math.Max(0, (LocalDayOf(visit.Now) - LocalDayOf(at)).Days);

    public Task AddAsync(ActorId by, string title, string path, InboxDetails details, DateTimeOffset? at = null) =>
        AddAsync(by, title, path, () => Task.FromResult(details), at);

    /// <summary>Adds a proposal. The policy says whether the admin who looks can confirm it.</summary>
    public async Task AddAsync(
        ActorId by, string title, string path, Func<Task<InboxDetails>> details, DateTimeOffset? at = null)
    {
        var policy = Visit.Organization!.ApprovalPolicy;
        var first = policy == ApprovalPolicy.Strict ? await Visit.AskAsync(new GetUser(by)) : null;
        // LIMIT: a proposal without its time is also listed for an admin who could sign in to its account back then.
        // That admin is refused on confirming it.
        var refusal = ApprovalRule.RefusalOf(
            policy, first?.AsAdmin() ?? new(by, []), ActTime.At(at ?? Visit.Now), Visit.Me!.AsAdmin());
        Found.Add(new(title, path, by, refusal is null)
        {
            Details = details,
            AgeDays = at is { } asked ? DaysSince(asked) : null,
        });
    }

    public bool IsApart(User admin) => visit.IsApart(admin);

    public List<TItem> Some<TItem>(Page<TItem> first) where TItem : class
    {
        HasMore |= first.PageInfo.HasNextPage;
        return first.Items();
    }

    public async Task<LoanRow?> RowAsync(LoanKey key) => _rows.TryGetValue(key, out var known) ? known
        : _rows[key] = await Visit.AskAsync(new GetLoan(key)) is { } loan
            ? (await LoanRow.OfAsync(visit, [loan]))[0]
            : null;

    private async Task AskAsync(InboxSource source)
    {
        var firstRequest = Found.Count;
        var firstTask = Tasks.Count;
        await source.FindAsync(this);
        for (var at = firstRequest; at < Found.Count; at++)
            Found[at] = Found[at] with { Kind = Found[at].Kind ?? source.Kind, Note = await NoteAsync(Found[at]) };
        for (var at = firstTask; at < Tasks.Count; at++)
            Tasks[at] = Tasks[at] with { Kind = Tasks[at].Kind ?? source.Kind, Note = await NoteAsync(Tasks[at]) };
    }

    /// <summary>Whatever is done on a loan's page names that loan, and its borrower unless the title does.</summary>
    private async Task<string?> NoteAsync(WorkItem item)
    {
        if (!item.Path.StartsWith(LoanPages, StringComparison.Ordinal)
            || await RowAsync(new(item.Path[LoanPages.Length..].Split('/', '?', '#')[0])) is not { } row)
            return item.Note;
        var loan = item.Title.Contains(row.Borrower, StringComparison.Ordinal)
            ? row.Number
            : Visit.Words["Loan {0} of {1}", row.Number, row.Borrower];
        return item.Note is null || item.Note == loan ? loan : $"{loan} · {item.Note}";
    }

    private DateTime LocalDayOf(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, visit.Zone).Date;
}

/// <summary>One kind of work in the inbox. A feature adds it to the node.</summary>
/// <param name="FindAsync">Adds the requests and tasks that wait.</param>
/// <param name="Kind">Of all that it adds without a kind. With null, the title must be enough.</param>
internal sealed record InboxSource(Func<InboxItems, Task> FindAsync, WorkKind? Kind = null)
{
    /// <summary>True if it is asked for agents too, and not only for admins.</summary>
    public bool IsForAgents { get; init; }
}
