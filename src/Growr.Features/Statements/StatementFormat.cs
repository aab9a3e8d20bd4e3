using System.Text.Json.Serialization;

namespace Growr.Features.Statements;

/// <summary>Format of a statement. You can leave it out: the node recognizes it.</summary>
[JsonConverter(typeof(CodeEnumConverter<StatementFormat>))]
internal enum StatementFormat
{
    /// <summary>A table.</summary>
    Csv,

    /// <summary>ISO 20022, as banks give it.</summary>
    Camt053,
}
