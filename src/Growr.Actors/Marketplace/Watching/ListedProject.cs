using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Marketplace.Watching;

/// <summary>What lists and pages use of a row <c>p/PROJECT</c>. The addresses of its pictures are not read.</summary>
public sealed partial record ListedProject(ProjectKey Key, string Status, string Name, Currency Currency)
{
    public string Description { get; init; } = "";

    public string? Sector { get; init; }

    public ImmutableArray<int> Goals { get; init; } = [];

    /// <summary>What borrowers pay in a year.</summary>
    public RateE4? InterestRate { get; init; }

    public Money? LoanMin { get; init; }

    public Money? LoanMax { get; init; }

    public bool IsInviteOnly { get; init; }

    public bool IsOpenToNewcomers { get; init; }

    /// <summary>Null if the row's terms are incomplete, or such as no project can have.</summary>
    public ListedLoans? Loans { get; init; }

    public ImmutableArray<ListedSource> Sources { get; init; } = [];

    /// <summary>The whole row as JSON, if it came through <see cref="Read"/>.</summary>
    public string Row { get; init; } = "{}";

    /// <summary>When all senior capital is due; null unless <see cref="WithDueDates"/> was given a date.</summary>
    public DateOnly? CapitalDueOn { get; private init; }

    public bool GivesLoans => Status == "ACTIVATED";

    public bool TakesCapital => GivesLoans && Sources.Any(source => source.IsOpen);

    /// <summary>The open senior source with the best yield, or else a junior one.</summary>
    public ListedSource? BestSource => Sources.Where(one => one.IsOpen).MaxBy(one => (one.Tranche, one.InterestRate));

    /// <summary>The row for an answer, without fields that are nested so deeply that they would break it.</summary>
    public JsonObject ToJson()
    {
        var row = JsonNode.Parse(Row, documentOptions: new() { MaxDepth = StrictJson.DepthMax })!.AsObject();
        foreach (var (name, _) in row.Where(one => DepthOf(one.Value) > FieldDepthMax).ToList()) row.Remove(name);
        return row;

        static int DepthOf(JsonNode? node) =>
            ((node as JsonObject)?.Select(one => one.Value) ?? node as JsonArray ?? [])
            .Select(inner => 1 + DepthOf(inner)).DefaultIfEmpty().Max();
    }

    /// <summary>Reads a stranger's row; null if it is malformed, or if its name has markup.</summary>
    public static ListedProject? Read(JsonObject row)
    {
        try
        {
            var project = Of(row);
            return project is { Name.Length: > 0 and <= NameLengthMax } && !Markup().IsMatch(project.Name)
                && project.Sources.Length <= ProjectValidation.FundingSourcesMax
                ? project.WithLoans(row) with { Row = row.ToJsonString() }
                : null;
        }
        catch (Exception wrong) when (wrong is FormatException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Adds the terms of the loans, which a search does not need.</summary>
    public ListedProject WithLoans(JsonObject row) => this with
    {
        IsOpenToNewcomers = row["isOpenToNewcomers"]?.GetValueKind() == JsonValueKind.True,
        Loans = ListedLoans.Read(row, Currency),
    };

    /// <summary>Adds the due date, or closes the senior sources if their repayment has begun.</summary>
    public ListedProject WithDueDates(ListedDueDates? dates, DateOnly today)
    {
        if (dates is null || BestSource?.Tranche != Tranche.Senior) return this;
        if (today <= dates.FirstOn) return this with { CapitalDueOn = dates.LastOn };
        var sources = Sources.Select(source =>
            source.Tranche == Tranche.Senior ? source with { IsOpen = false } : source);
        return this with { Sources = [.. sources] };
    }

    /// <summary>Reads a row of one of our own books.</summary>
    public static ListedProject Of(JsonObject row)
    {
        var currency = Currency.Parse(Text(row["currency"]));
        return new(ProjectKey.From(Text(row["key"])), Text(row["status"]), Text(row["name"]), currency)
        {
            Description = (string?)row["description"] ?? "",
            Sector = (string?)row["impact"]?["sector"],
            Goals = [.. (row["impact"]?["sdg"]?.AsArray() ?? []).Select(goal => (int?)goal).OfType<int>()],
            InterestRate = Rate(row["loanTerms"]?["interestRate"]),
            LoanMin = Amount(row["loanMinAmount"]),
            LoanMax = Amount(row["loanMaxAmount"]),
            IsInviteOnly = (bool?)row["isInviteOnly"] ?? false,
            Sources = [.. (row["funding"]?.AsArray() ?? []).Select(Source)
                .Select(one => OwnSource.Is(one.Id, one.Tranche, one.Min) ? one with { IsOpen = false } : one)],
        };

        ListedSource Source(JsonNode? source) => new(
            Ids.Checked((string?)source?["id"]), TrancheOf(Text(source!["tranche"])),
            Rate(source["interestRate"]) ?? RateE4.Zero, Amount(source["fundingMinAmount"]),
            Amount(source["fundingMaxAmount"]), Text(source["status"]) == "ACTIVE",
            FactorE4.TryParse($"{source["leverageFactor"] as JsonValue}", out var factor) ? factor : null);

        Money? Amount(JsonNode? text) => text is null ? null : Money.Parse(Text(text), currency);
    }

    private static string Text(JsonNode? text) => (string?)text ?? throw new FormatException("No text.");

    private static RateE4? Rate(JsonNode? text) => text is null ? null : RateE4.Parse(Text(text));

    private static Tranche TrancheOf(string code) => code switch
    {
        "JUNIOR" => Tranche.Junior,
        "SENIOR" => Tranche.Senior,
        _ => throw new FormatException("No tranche."),
    };

    // A whole tag, and the characters that turn the text behind them around.
    [GeneratedRegex(@"<[A-Za-z/!?][^<>]*>|[\u202D\u202E]")]
    private static partial Regex Markup();

    // Many readers of JSON end at 64 levels, and an answer has some of its own.
    private const int FieldDepthMax = 48;

    // The privacy filter can make a name longer.
    private const int NameLengthMax = 2 * ProjectValidation.NameLengthMax;
}

/// <summary>A source of capital, with its yearly yield, its smallest payment and the most that it takes.</summary>
public sealed record ListedSource(
    string Id, Tranche Tranche, RateE4 InterestRate, Money? Min, Money? Max, bool IsOpen, FactorE4? Leverage);
