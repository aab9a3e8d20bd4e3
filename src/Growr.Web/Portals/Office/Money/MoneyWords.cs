using Growr.Features.Core.Wording;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office;

/// <summary>Makes money that came in look different from money that went out, by its sign and by its colour.</summary>
internal static class MoneyWords
{
    public static string Signed(this Words T, Money? change) => change switch
    {
        { IsPositive: true } some => $"+{T.Number(some)}",
        { IsNegative: true } some => $"−{T.Number(-some)}",
        _ => T.Number(null),
    };

    public static TableCell Moved(this Words T, Money change, bool counts = true) =>
        new(T.Signed(change)) { Look = !counts ? "void" : change.IsPositive ? "in" : "out" };
}
