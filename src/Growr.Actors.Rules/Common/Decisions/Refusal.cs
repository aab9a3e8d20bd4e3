using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>Why something was not possible, and what to do about it.</summary>
/// <param name="Code">Code for programs, such as VALIDATION.</param>
/// <param name="Message">What happened and what to do, for people. It contains no personal data.</param>
[method: JsonConstructor]
public sealed record Refusal(string Code, string Message)
{
    /// <summary>A refusal that keeps the template and values of its message while it stays in this process.</summary>
    public Refusal(string code, Phrase message) : this(code, message.ToString()) => Source = new(message, null);

    /// <summary>Name of the field that is wrong; null if it is not about one field.</summary>
    public string? Field { get; init; }

    /// <summary>All checks that failed, each with its own code or field in front. It can be empty.</summary>
    public ImmutableArray<string> Reasons { get; init; } = [];

    /// <summary>True if the same request can succeed later.</summary>
    public bool Retryable { get; init; }

    /// <summary>The checks that an application failed, in their order; null for other refusals.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<FailedCheck>? FailedChecks { get; init; }

    private Origin Source { get; init; }

    /// <summary>Refuses the value of one field.</summary>
    public static Refusal Invalid(string field, Phrase message) =>
        new Refusal(Codes.Validation, message) { Field = field }.Because([new(field, message)]);

    /// <summary>Refuses the values of several fields at once.</summary>
    public static Refusal Invalid(IEnumerable<RefusalReason> reasons) =>
        new Refusal(Codes.Validation, "Fix the problems listed under reasons.").Because(reasons);

    /// <summary>A refusal with the code of the first failed check, and a reason for each.</summary>
    public static Refusal Of(string message, ImmutableArray<FailedCheck> failed) => new(failed[0].Code, message)
    {
        Reasons = [.. failed.Select(check => $"{check.Code}: {check.Reason}")],
        FailedChecks = failed,
    };

    /// <summary>The same refusal with these reasons, which keep their names and values in this process.</summary>
    public Refusal Because(IEnumerable<RefusalReason> reasons)
    {
        var kept = reasons.ToArray();
        return this with { Reasons = [.. kept.Select(reason => $"{reason}")], Source = Source with { Reasons = kept } };
    }

    /// <summary>The reasons as data. One that was stored, sent or replaced is a finished text without a name.</summary>
    public IEnumerable<RefusalReason> ToReasons() =>
        Reasons.Select(text => Source.Reasons?.FirstOrDefault(reason => $"{reason}" == text) ?? new(null, text));

    /// <summary>The message with its template, unless it was stored, sent or replaced since it was written.</summary>
    public Phrase ToPhrase() => Source.Message is { } phrase && phrase.ToString() == Message ? phrase : Message;

    /// <summary>All origins are equal, so that a refusal equals its stored form.</summary>
    private readonly record struct Origin(Phrase? Message, RefusalReason[]? Reasons)
    {
        public bool Equals(Origin other) => true;

        public override int GetHashCode() => 0;
    }
}
