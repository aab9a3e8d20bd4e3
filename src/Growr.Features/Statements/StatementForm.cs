using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;

namespace Growr.Features.Statements;

/// <summary>What a client says beside a file, in fields of text.</summary>
/// <param name="Wishes">Of the file.</param>
/// <param name="First">How many items each list of the answer may have.</param>
/// <param name="After">The number of the last entry seen; 0 to begin.</param>
/// <param name="Outcomes">Which entries are shown; none for all.</param>
internal sealed record StatementForm(StatementWishes Wishes, int First, int After, IReadOnlySet<ReconciledAs> Outcomes)
{
    /// <exception cref="RefusedError">VALIDATION: a field has another value than it takes.</exception>
    public static StatementForm Of(Func<string, string?> fields) =>
        new(
            new StatementWishes
            {
                DateOrder = fields("dateOrder") is { } order ? Code<DateOrder>("dateOrder", order) : null,
                DecimalSeparator = fields("decimalSeparator") is { } separator
                    ? Code<DecimalSeparator>("decimalSeparator", separator)
                    : null,
                Renamed = ColumnsIn(fields),
                Account = fields("account") is { } account ? Code<PaymentRail>("account", account) : null,
                BankAccount = NumberIn(fields, "bankAccount"),
                ExpectsBounces = true,
                Currency = fields("currency") is { } currency ? StatementWishes.CurrencyOf(currency) : null,
            },
            Number(fields, "first", FirstDefault, 1),
            Number(fields, "after", 0, 0),
            (fields("outcome") ?? "")
                .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Select(one => Code<ReconciledAs>("outcome", one))
                .ToHashSet()
        );

    /// <summary>The number of a bank account or a branch; null if the field is missing.</summary>
    internal static int? NumberIn(Func<string, string?> fields, string name) => fields(name) is not { } text ? null
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number
        : throw new RefusedError(NamedList.Unknown(name) with { Code = Codes.Validation });

    private static int Number(Func<string, string?> fields, string name, int usual, int least) =>
        fields(name) is not { } text ? usual
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number >= least
        && number <= StatementHints.FileEntriesMax
            ? number
        : throw RefusedError.Invalid(name, $"{name} is a number from {least} to {StatementHints.FileEntriesMax}.");

    internal static ImmutableDictionary<string, string> ColumnsIn(Func<string, string?> fields)
    {
        try
        {
            return JsonSerializer.Deserialize<ImmutableDictionary<string, string>>(fields("columns") ?? "{}") ?? [];
        }
        catch (JsonException)
        {
            throw RefusedError.Invalid("columns", "Send a JSON object that gives a new heading for each old one.");
        }
    }

    internal static T Code<T>(string name, string text)
        where T : struct, Enum
    {
        var codes = Enum.GetValues<T>().ToDictionary(value => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{value}"));
        return codes.TryGetValue(text, out var value)
            ? value
            : throw RefusedError.Invalid(name, $"{name} is one of {string.Join(", ", codes.Keys)}.");
    }

    private const int FirstDefault = 1_000;
}
