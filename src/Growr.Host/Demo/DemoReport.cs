using System.Text.Json.Nodes;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Demo;

/// <summary>What the demo shows of its story. Every list is read from the books.</summary>
internal sealed record DemoReport(
    JsonObject Project, IReadOnlyList<JsonObject> Loans, IReadOnlyList<JsonObject> Declined,
    IReadOnlyList<JsonObject> Funding,
    IReadOnlyList<DemoBook> Books, string Tcp, long ElapsedMs,
    SwarmView? Swarm)
{
    /// <summary>Where the portals are; null unless the demo is served.</summary>
    public Uri? Pages { get; init; }

    /// <summary>Null unless the demo is served.</summary>
    public DemoApi? Api { get; init; }

    public static DemoReport Read(GrowrNode node, TenantBooks books, Story story, long elapsedMs) => new(
        books.Read("projects").Row($"p/{story.Project}")
            ?? throw new InvalidOperationException("The project is not in its book."),
        [.. books.Read("loans").Rows($"l/{story.Project}/").Select(row => row.Value)
            .Where(loan => story.Loans.Contains(new(Text(loan, "key"))))],
        [.. books.Read("loans").Rows($"a/{story.Project}/").Select(row => row.Value)],
        [.. books.Read("funding").Rows($"f/{story.Project}/").Select(row => row.Value)],
        [.. books.Handles.Select(handle => new DemoBook(
            handle.Kind.Name, handle.Key.ToId(), handle.Key.ToHex(), handle.Core.Head.LengthBlocks,
                handle.Kind.IsPublic))],
        node.Endpoint.ToString(), elapsedMs, SwarmView.Of(node));

    /// <param name="print">Where to.</param>
    /// <param name="reasons">Of the declined application, in the project's words.</param>
    /// <param name="folder">Where the books stay; null when they go with the demo.</param>
    /// <param name="serve">Whether the node goes on.</param>
    public void Print(Output print, IReadOnlyList<string> reasons, string? folder, bool serve)
    {
        print.Say($"Project {Text(Project, "name")}: {Text(Project, "status")}, "
            + $"up to {Text(Project, "amount")} {Text(Project, "currency")}");
        print.Table("Loans", ["loan", "status", ">amount", ">to repay", ">repaid", ">owed", "days late"],
            Loans.Select(loan => (string[])
        [
            Text(loan, "key")[..8], Text(loan, "status"), Text(loan, "contractAmount"), Text(loan, "commitmentAmount"),
            Text(loan, "repaidAmount"),
            Text(loan, "outstandingAmount"), DaysLate(loan),
        ]));
        print.Table("Declined applications", ["application", ">amount", "reasons"],
            Declined.Select(application => (string[])
        [
            Text(application, "key")[..8], Text(application, "amount"), string.Join("\n", reasons),
        ]));
        print.Table("Capital", ["direction", "tranche", ">amount", "status"], Funding.Select(row => (string[])
            [Text(row, "paymentType"), Text(row, "tranche"), Text(row, "amount"), Text(row, "status")]));
        print.Table("Books", ["book", "for", ">blocks", "key"], Books.Select(book => (string[])
            [book.Name, book.Public ? "public" : "local", $"{book.Length}", book.Key]));
        var loans = Books.First(book => book is { Name: "loans", Public: true });
        print.Say($"Done in {ElapsedMs / 1000.0:0.0} s. What to do next:");
        if (Pages is not null)
            print.Say($"Open {Pages} in a browser, and choose who you want to be.");
        foreach (var (what, command) in Next(loans, folder, serve))
        {
            print.Say(what);
            print.Say($"  {ProgramName.Typed} {command}");
        }
        Api?.Print(print);
    }

    /// <summary>What somebody can do after the demo, each with its command.</summary>
    private (string What, string Command)[] Next(DemoBook loans, string? folder, bool serve) => (serve, folder) switch
    {
        (true, _) =>
        [
            ("In another terminal, check every block of the public loan book:",
                $"book verify {loans.Key} --peer {Tcp}"),
            ("Or follow the book as it grows:", $"book follow {loans.Key} --peer {Tcp}"),
        ],
        (_, { } kept) =>
        [
            ("Run a node with this data, so that others can read the public books:",
                $"run --data {ProgramName.Argument(kept)}"),
        ],
        _ =>
        [
            ("Run the demo again, and look at it in a browser:", "demo --serve"),
            ("Start a node of your own, with a page to try its API at http://127.0.0.1:8080/graphql:",
                "run --http 127.0.0.1:8080 --graphiql"),
        ],
    };

    private static string DaysLate(JsonObject loan) =>
        Text(loan, "bucket") is var bucket && bucket == "CURRENT" ? "-" : bucket;

    private static string Text(JsonObject row, string name) => row[name]?.ToString() ?? "-";
}

/// <param name="Name">projects, loans, funding or payments.</param>
/// <param name="Key">z-base-32.</param>
/// <param name="KeyHex">The same in hex.</param>
/// <param name="Length">Blocks.</param>
/// <param name="Public">Whether peers may replicate it.</param>
internal sealed record DemoBook(string Name, string Key, string KeyHex, ulong Length, bool Public);
