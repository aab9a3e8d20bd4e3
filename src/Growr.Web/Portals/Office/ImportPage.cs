using Growr.Actors.Statements;
using Growr.Features.Core.Wording;
using Growr.Features.Imports;

namespace Growr.Web.Portals.Office;

/// <summary>What the pages that take a list share.</summary>
internal static class ImportPage
{
    public static ImportForm WishesOf(SentForm form, Words words) => new()
    {
        IsDryRun = form["dryRun"] == "yes",
        IsAllOrNothing = false,
        Invites = form["invite"] == "yes",
        Locale = words.Language.Code,
        DateOrder = form.OptionalChoice<DateOrder>("dateOrder"),
        DecimalSeparator = form.OptionalChoice<DecimalSeparator>("decimalSeparator"),
        ProjectKey = null,
        On = null,
    };
}
