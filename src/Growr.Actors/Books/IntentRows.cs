using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Investing;

namespace Growr.Actors.Books;

/// <summary>Where investment intents stand, by project and by investor; what was agreed their entities say.</summary>
public static class IntentRows
{
    private const string Name = "investor", Noted = "noted", Asked = "account";

    internal static IEnumerable<BookRow> Of(JournalEntry entry, IntentId id)
    {
        var intent = ((ProjectInvestor)entry.State).Intents.First(one => one.Id == id);
        yield return new BookRow(BookKeys.Intent(intent.ProjectKey, id), Record());
        yield return new BookRow(BookKeys.Index(Name, intent.Investor.Value, id.Value), Record());
        if (entry.Event is IntentEvents.LineNoted or IntentEvents.AccountAsked)
            yield return new BookRow(
                BookKeys.Index(entry.Event is IntentEvents.LineNoted ? Noted : Asked, "all", id.Value), Record());

        JsonObject Record() => new()
        {
            ["intentId"] = id.Value,
            ["projectKey"] = intent.ProjectKey.Value,
            ["investor"] = intent.Investor.Value,
            ["status"] = Rows.Value(intent.Status),
            ["v"] = 1,
        };
    }

    /// <summary>A line about capital without a contract is in no list of intents.</summary>
    internal static BookRow OfLine(IntentEvents.LineNoted noted, ProjectKey project) =>
        new(BookKeys.Index(Noted, "all", noted.IntentId.Value), new JsonObject
        {
            ["intentId"] = noted.IntentId.Value,
            ["projectKey"] = project.Value,
            ["investor"] = noted.Meta.By.Value,
            ["v"] = 1,
        });

    /// <summary>An investor's intents, with their projects and status.</summary>
    public static IEnumerable<(IntentId Id, ProjectKey Project, IntentStatus Status)> OfInvestor(BookReader book, ActorId investor) => Read(book, BookKeys.Index(Name, investor.Value, ""));

    /// <summary>The intents of all projects.</summary>
    public static IEnumerable<(IntentId Id, ProjectKey Project, IntentStatus Status)> All(BookReader book) => Read(book, BookKeys.AllIntents);

    /// <summary>The start of the keys that <see cref="WithLines"/> reads.</summary>
    public static string AllWithLines => BookKeys.Index(Noted, "all", "");

    /// <summary>The IDs under which an investor has written a line.</summary>
    public static IEnumerable<(IntentId Id, ProjectKey Project, ActorId Investor)> WithLines(BookReader book) =>
        book.Rows(AllWithLines).Select(row => (new IntentId((string)row.Value["intentId"]!),
            new ProjectKey((string)row.Value["projectKey"]!), new ActorId((string)row.Value["investor"]!)));

    /// <summary>The intents whose investor has ever asked for a new account.</summary>
    public static IEnumerable<IntentId> WithAskedAccount(BookReader book) =>
        Read(book, BookKeys.Index(Asked, "all", "")).Select(one => one.Id);

    /// <summary>The investors who have money in a project, or are on their way to it.</summary>
    public static IEnumerable<ActorId> Investors(BookReader book) => Investors(book, project: null);

    /// <summary>Those of one project, or with null of all.</summary>
    public static IEnumerable<ActorId> Investors(BookReader book, ProjectKey? project) => book.Rows(BookKeys.AllIntents)
        .Where(row => project is not { } key || row.Value["projectKey"]!.GetValue<string>() == key.Value)
        .Where(row => Intent.MayEnd(Rows.Read<IntentStatus>(row.Value["status"]!)))
        .Select(row => new ActorId(row.Value["investor"]!.GetValue<string>())).Distinct();

    private static IEnumerable<(IntentId Id, ProjectKey Project, IntentStatus Status)> Read(BookReader book, string prefix) => book.Rows(prefix).Select(row => (
        new IntentId(row.Value["intentId"]!.GetValue<string>()), new ProjectKey(row.Value["projectKey"]!.GetValue<string>()), Rows.Read<IntentStatus>(row.Value["status"]!)));
}
