using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>How a row names a person. What it does not give is empty.</summary>
internal sealed record Mention(string Number, string Phone, string Name)
{
    /// <inheritdoc cref="ListRow.BareNumber"/>
    public string BareNumber { get; init; } = "";

    public static Mention OfBorrower(ListRow row) =>
        new(row["member"], row["phone"], MemberList.NameOf(row)) { BareNumber = row.BareNumber("member") };
}
