using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>What came of one request.</summary>
/// <param name="Status">Of HTTP; 0 when there was no answer.</param>
/// <param name="Body">The answer, or why there was none.</param>
/// <param name="Date">By the clock of the member.</param>
internal sealed record Answer(int Status, string Body, DateTimeOffset? Date = null)
{
    public JsonElement Json { get; } = Body is ['{', ..] ? JsonElement.Parse(Body) : default;

    public bool IsSuccess => Status == 200 && Json.Find("errors") is null;

    /// <summary>In both forms of an error: that of a field, and the problem of a whole request.</summary>
    public bool IsRetryable =>
        Status == 0 || (Json.Find("errors.0.extensions.retryable") ?? Json.Find("retryable")) == bool.TrueString;

    /// <summary>The value of the one field that was asked for.</summary>
    /// <exception cref="InvalidDataException">The request was refused.</exception>
    public JsonElement Value => IsSuccess
        ? Json.GetProperty("data").EnumerateObject().Single().Value
        : throw new InvalidDataException(ToString());

    public override string ToString() => $"{Status} {Body}";
}
