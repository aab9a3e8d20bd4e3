using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Everything that is compared after a run: first what was seen from outside, then what is stored.</summary>
internal sealed record Evidence
{
    public List<Acknowledged> Commands { get; init; } = [];
    public List<Session> SessionsGiven { get; init; } = [];
    public List<string> Invited { get; init; } = [];
    public List<string> LettersDue { get; init; } = [];
    public List<News> NewsDue { get; init; } = [];
    public List<Transfer> TransfersDue { get; init; } = [];
    public List<SheetLine> LinesDue { get; init; } = [];
    public Portfolio Invested { get; init; } = new([], []);
    public Portfolio AtFund { get; init; } = new([], []);
    public Portfolio AtLenders { get; init; } = new([], []);
    public List<Warning> Warnings { get; init; } = [];
    public List<Transfer> Transfers { get; init; } = [];
    public List<Letter> Letters { get; init; } = [];
    public List<Balances> Balances { get; init; } = [];
    public List<Head> Heads { get; init; } = [];

    public List<StoredEvent> Events { get; init; } = [];
    public List<Session> Sessions { get; init; } = [];
    public List<string> Users { get; init; } = [];
    public List<Book> Books { get; init; } = [];
    public List<Backup> Backups { get; init; } = [];
}

/// <summary>A mutation that succeeded. Its key names what it made or changed; its amount is what it moved.</summary>
internal sealed record Acknowledged(string Tenant, string User, int Id, string Field, string Key, decimal Amount = 0)
{
    /// <summary>The command's ID in the journal.</summary>
    public string StoredId =>
        $"api:{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{User}\0{Id}")))[..40]}";
}

/// <summary>An open session, with the number of all its refresh tokens and of those that still work.</summary>
internal sealed record Session(string User, long Tokens, long UnusedTokens);

internal sealed record Letter(string IdempotencyKey, string To, string Text)
{
    public bool HasCode => Text.Contains("code ", StringComparison.Ordinal);
}

/// <summary>A message about money, known by some of its words.</summary>
internal sealed record News(string To, string Words)
{
    public const string PaidOut = "paid out";
    public const string Received = "received";
}

/// <summary>Money that the provider sends to a phone.</summary>
internal sealed record Transfer(string To, decimal Amount)
{
    public string Receipt { get; init; } = "";
}

/// <summary>What the API reports: money that is free to lend, and what the agent has collected and holds.</summary>
internal sealed record Balances(string Tenant, decimal Available, decimal Collected, decimal Held);

/// <summary>What a borrower has paid at a meeting.</summary>
internal sealed record SheetLine(string Loan, decimal Amount);

/// <summary>The fund's investments, each by its project, and the items of their ledgers.</summary>
internal sealed record Portfolio(List<string> Projects, List<Capital> Items);

/// <summary>A payment or a refund: the lender's entry, if there is one, and what the fund has noted for it.</summary>
internal sealed record Capital(string? Key, decimal Amount, decimal Noted);

/// <summary>What the fund's node says against a lender.</summary>
internal sealed record Warning(string Tenant, string Code);

/// <summary>An automatic backup, with the reason if it does not pass its check.</summary>
internal sealed record Backup(string Name, decimal Events, string? Fault = null);

internal sealed record Head(string Witness, string Book, int Length, string TreeHash, int Fork = 0);

internal sealed record StoredEvent(string Entity, long Number, string Manifest, string Command, decimal Amount = 0)
{
    public string Tenant => Entity.Split('/')[0];
}

/// <summary>A book at the end, with its tree hash at each length from 1 on, and every row ever put into it.</summary>
internal sealed record Book(string Key, string Tenant, bool IsPublic, List<string> TreeHashes, List<Row> Rows);

internal sealed record Row(string Key, JsonElement Value);

internal enum Harm { Lost, Doubled, Forked, Unbalanced, Stale, Foreign, Refused, Unavailable }

internal sealed record Finding(Harm Harm, string What)
{
    public override string ToString() => $"{Harm}: {What}";
}
