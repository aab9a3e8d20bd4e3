using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>A value of a list that a message is about.</summary>
internal sealed record Cell(string Column, string Heading, string Value)
{
    public string QuotedHeading => TypedText.Quoted(Heading);

    public string QuotedValue => TypedText.Quoted(Value);

    public static Cell Of(ListRow row, string column) => new(column, row.HeadingOf(column), row[column]);

    public ImportFault Fault(string message) => ImportFault.Invalid(Column, Value, message);
}
