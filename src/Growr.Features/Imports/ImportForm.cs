using System.Collections.Immutable;
using Growr.Actors.Statements;
using Growr.Features.Accounts;
using Growr.Features.Statements;

namespace Growr.Features.Imports;

/// <summary>What a client says beside a list, in fields of text.</summary>
internal sealed record ImportForm
{
    /// <summary>Whether it only wants to know what would become of each row.</summary>
    public required bool IsDryRun { get; init; }

    /// <summary>Whether nothing is taken when a row is refused.</summary>
    public required bool IsAllOrNothing { get; init; }

    /// <summary>Whether new members get a code by text message now.</summary>
    public required bool Invites { get; init; }

    /// <summary>Whether members without a phone of their own are meant, and get a card number.</summary>
    public bool WithoutPhone { get; init; }

    /// <summary>The language new members are spoken to in.</summary>
    public required string Locale { get; init; }

    public required DateOrder? DateOrder { get; init; }
    public required DecimalSeparator? DecimalSeparator { get; init; }

    /// <inheritdoc cref="StatementHints.Renamed"/>
    public ImmutableDictionary<string, string> Renamed { get; init; } = [];

    /// <summary>The doubts about rows that the sender has settled.</summary>
    public Confirmations Confirmed { get; init; } = Confirmations.None;

    /// <inheritdoc cref="StatementHints.Hidden"/>
    public HiddenAnswers Hidden { get; init; }

    /// <summary>True for a person, who is asked about open columns of figures. A program is refused.</summary>
    public bool CanAnswer { get; init; }

    /// <summary>Of loans: their project.</summary>
    public required ProjectKey? ProjectKey { get; init; }

    /// <summary>Of loans: the day of their balances; today when null.</summary>
    public required DateOnly? On { get; init; }

    /// <exception cref="RefusedError">VALIDATION: a field has another value than it takes.</exception>
    public static ImportForm Of(Func<string, string?> fields) =>
        new()
        {
            IsDryRun = Flag(fields, "dryRun", usual: true),
            IsAllOrNothing = Flag(fields, "allOrNothing"),
            Invites = Flag(fields, "invite"),
            WithoutPhone = Flag(fields, "withoutPhone"),
            Locale = NewMember.CheckedLocale(fields("locale") ?? NewMember.LocaleDefault),
            DateOrder = fields("dateOrder") is { } order ? StatementForm.Code<DateOrder>("dateOrder", order) : null,
            DecimalSeparator = fields("decimalSeparator") is { } separator
                ? StatementForm.Code<DecimalSeparator>("decimalSeparator", separator)
                : null,
            Renamed = StatementForm.ColumnsIn(fields),
            Confirmed = new(fields("confirmations")?.Split(',', StringSplitOptions.TrimEntries) ?? []),
            Hidden = HiddenAnswers.Of(
                name => fields(name) is { } answer ? StatementForm.Code<HiddenAnswer>(name, answer) : null),
            ProjectKey = fields("projectKey") is { } key
                ? Ids.IsValid(key)
                    ? new ProjectKey(key)
                    : throw RefusedError.Invalid(
                        "projectKey",
                        $"{TypedText.Quoted(key)} is not the key of a project. Copy it from projects."
                    )
                : null,
            On = Day(fields, "on"),
        };

    public StatementHints Hints(Currency currency, DateOnly today, string timeZone) =>
        new(currency, today)
        {
            DateOrder = DateOrder,
            DecimalSeparator = DecimalSeparator,
            Renamed = Renamed,
            Hidden = Hidden,
            Zone = TimeZoneInfo.FindSystemTimeZoneById(timeZone),
        };

    /// <summary>Whether the sender is asked about columns of figures before any row is read.</summary>
    /// <exception cref="RefusedError">VALIDATION: there are such columns, and the sender cannot be asked.</exception>
    public bool IsAskedAbout(ListFile list)
    {
        if (list.Questions.IsEmpty || CanAnswer)
            return !list.Questions.IsEmpty;
        var open = string.Join(", ", list.Questions.Select(question => TypedText.Quoted(question.Heading!)).Distinct());
        throw RefusedError.Invalid("columns", $"The meaning of these columns of figures is open: {open}. Give each of "
            + $"them a plain heading in `columns`, or an empty one to leave it out.");
    }

    public static DateOnly? Day(Func<string, string?> fields, string name) =>
        fields(name) is not { } text ? null
        : TypedDate.TryRead(text, out DateOnly day, out var problem) ? day
        : throw RefusedError.Invalid(name, problem);

    public static bool Flag(Func<string, string?> fields, string name, bool usual = false) =>
        fields(name) is not { } text ? usual
        : bool.TryParse(text, out var flag) ? flag
        : throw RefusedError.Invalid(name, $"{TypedText.Quoted(text)} is neither true nor false. Send {name}=true.");
}
