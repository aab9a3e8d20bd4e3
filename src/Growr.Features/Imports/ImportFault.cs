using System.Text.Json.Serialization;
using Growr.Features.Core.Wording;

namespace Growr.Features.Imports;

/// <summary>Why a row of a list is not taken.</summary>
/// <param name="Code">One of the codes of refusals.</param>
/// <param name="Field">The column at fault.</param>
/// <param name="Value">What the row has there.</param>
/// <param name="Message">What is wrong, and what would be taken.</param>
internal sealed record ImportFault(string Code, string Field, string Value, string Message)
{
    /// <summary>The key by which the sender confirms the row as it is; null if only a correction helps.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Confirmation { get; init; }

    public static ImportFault Invalid(string field, string value, string message) =>
        new(Codes.Validation, field, value, message);

    public ImportFault In(Translation language) => this with { Message = language.Say(Message) };

    public override string ToString() => $"{Code} of {Field}";
}
