using Growr.Actors.Payments;
using Growr.Features.Core.Wording;
using Growr.Features.Sheets;

namespace Growr.Web.Portals.Office;

/// <summary>How pages name a line of a sheet. Members can share a name, and one member can have two loans.</summary>
internal static class SheetLines
{
    public static string NameOf(Words T, ShownLine line) => line.Guarantee is null
        ? line.Name ?? T["Name erased"]
        : T["{0}, as guarantor for {1}", line.Name ?? T["Name erased"], line.BorrowerName ?? T["Name erased"]];

    public static string NumbersOf(Words T, ShownLine line) =>
        $"{T["Member {0}", line.MemberNumber]}\n{T["Loan {0}", line.LoanNumber]}";

    public static string FieldOf(ShownLine line) => $"paid.{KeyOf(line)}";

    public static LoanKey KeyOf(ShownLine line) => SheetAmount.KeyOf(line.LoanKey, line.Guarantee);
}
