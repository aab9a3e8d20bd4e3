using System.Collections.Immutable;
using System.IO.Pipelines;
using System.Text.Json;
using Growr.Actors.Statements;
using Growr.Features.Core.Wording;

namespace Growr.Features.Imports;

/// <summary>
/// What became of a list, as JSON: how many rows of each outcome, what the columns were taken for, and every row.
/// </summary>
/// <param name="IsDone">Whether the rows that are not refused were taken; false for a dry run.</param>
/// <param name="Columns">Headings of the file, with what they were taken for.</param>
/// <param name="Counts">How many rows have each outcome.</param>
/// <param name="Rows">In the order of the file.</param>
public sealed record ImportAnswer(
    bool IsDone,
    ImmutableArray<ListHeading> Columns,
    IReadOnlyDictionary<string, int> Counts,
    IEnumerable<object> Rows
)
{
    /// <summary>What a person must answer before any row is read.</summary>
    public ImmutableArray<FileQuestion> Questions { get; private init; } = [];

    /// <inheritdoc cref="ListFile.Columns"/>
    public ImmutableArray<SentColumn> Sent { get; init; } = [];

    /// <inheritdoc cref="ListFile.Notes"/>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Null unless it is a list of repayments.</summary>
    internal DividedList? Transfer { get; init; }

    internal static ImportAnswer Asking(ListFile list) =>
        new(IsDone: false, list.Headings, ImmutableDictionary<string, int>.Empty, []) { Questions = list.Questions };

    /// <summary>Sent as it is written: a long list is never in memory as text.</summary>
    internal async Task WriteAsync(PipeWriter body, Translation language, CancellationToken stop)
    {
        using var json = new Utf8JsonWriter(body);
        json.WriteStartObject();
        json.WriteBoolean("isDone", IsDone);
        json.WritePropertyName("counts");
        JsonSerializer.Serialize(json, Counts);
        json.WritePropertyName("columns");
        JsonSerializer.Serialize(
            json, Columns.Select(one => one with { Meaning = language.Say(one.Meaning) }), Options);
        json.WritePropertyName("notes");
        JsonSerializer.Serialize(json, Notes.Select(note => language.Say(note)), Options);
        if (Transfer is not null)
        {
            json.WritePropertyName("transfer");
            JsonSerializer.Serialize(json, Transfer with { Problem = Transfer.Problem?.In(language) }, Options);
        }
        json.WriteStartArray("rows");
        foreach (var row in Rows)
        {
            JsonSerializer.Serialize(json, In(language, row), row.GetType(), Options);
            if (body.UnflushedBytes > BufferBytes)
                await SendAsync();
        }
        json.WriteEndArray();
        json.WriteEndObject();
        await SendAsync();

        async Task SendAsync()
        {
            await json.FlushAsync(stop);
            await body.FlushAsync(stop);
        }
    }

    /// <summary>How many rows have each outcome, by its name in the API; outcomes without a row included.</summary>
    public static IReadOnlyDictionary<string, int> Count<T>(IReadOnlyCollection<T> outcomes)
        where T : struct, Enum =>
        Enum.GetValues<T>()
            .ToDictionary(
                outcome => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{outcome}"),
                outcome => outcomes.Count(one => EqualityComparer<T>.Default.Equals(one, outcome))
            );

    private static object In(Translation language, object row) => row switch
    {
        MemberImportRow member => member with
        {
            Reason = member.Reason?.In(language),
            Warnings = [.. member.Warnings.Select(warning => language.Say(warning))],
        },
        LoanImportRow loan => loan with
        {
            Reason = loan.Reason?.In(language),
            Warning = loan.Warning is null ? null : language.Say(loan.Warning),
            InstalmentNote = loan.InstalmentNote is null ? null : language.Say(loan.InstalmentNote),
            GuarantorNote = loan.GuarantorNote is null ? null : language.Say(loan.GuarantorNote),
        },
        RepaymentImportRow repayment => repayment with
        {
            Reason = repayment.Reason?.In(language),
            Warning = repayment.Warning is null ? null : language.Say(repayment.Warning),
        },
        SecurityImportRow security => security with
        {
            Reason = security.Reason?.In(language),
            Warning = security.Warning is null ? null : language.Say(security.Warning),
        },
        _ => row,
    };

    private static readonly JsonSerializerOptions Options = WireTypes.JsonOptions();

    private const int BufferBytes = 32 * 1024;
}
