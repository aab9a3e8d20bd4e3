using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Growr.Features.Exports;
using Growr.Features.Reports;

namespace Growr.Web.Portals.Office;

/// <summary>A page with the figures and spreadsheets of a period.</summary>
public abstract class PeriodPage : OfficePage
{
    /// <summary>Why there are no figures, such as a count that goes on.</summary>
    internal string? Obstacle { get; private set; }

    internal override void Admit() => Visit.Require(Act.MoveLoans);

    internal async Task<PeriodReport?> ReportAsync(DateOnly from, DateOnly until)
    {
        try
        {
            return await Visit.AskAsync(new GetPeriodReport(from, until));
        }
        catch (RefusedError refused) when (refused.Refusal is { Retryable: true } or { Code: Codes.Validation })
        {
            Obstacle = T.Say(refused.Refusal.ToPhrase());
            return null;
        }
    }

    // By way of a form, because that renews a session which has run out while the page was open.
    internal void Export(SentForm form, DateOnly from, DateOnly until) =>
        Visit.GoTo($"export/{form.Id("table")}.{form.Id("format")}"
            + (RegisterTables.Names.Contains(form.Id("table")) ? "" : $"?from={from:O}&until={until:O}"));
}
