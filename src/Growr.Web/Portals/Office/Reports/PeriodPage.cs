using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Growr.Features.Exports;
using Growr.Features.Reports;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals.Office;

/// <summary>A page with the figures and spreadsheets of a period.</summary>
public abstract class PeriodPage : OfficePage
{
    /// <summary>Why there are no figures, such as a count that goes on.</summary>
    internal string? Obstacle { get; private set; }

    internal override void Admit() => Visit.Require(Act.MoveLoans);

    internal async Task<PeriodReport?> ReportAsync(DateOnly from, DateOnly until, int? branch = null)
    {
        try
        {
            return await Visit.AskAsync(new GetPeriodReport(from, until, branch));
        }
        catch (RefusedError refused) when (refused.Refusal is { Retryable: true } or { Code: Codes.Validation })
        {
            Obstacle = T.Say(refused.Refusal.ToPhrase());
            return null;
        }
    }

    // By way of a form, because that renews a session which has run out while the page was open.
    internal void Export(SentForm form, DateOnly from, DateOnly until, int? branch = null)
    {
        var table = form.Id("table");
        var query = RegisterTables.Names.Contains(table)
            ? QueryString.Empty
            : QueryString.Create("from", $"{from:O}").Add("until", $"{until:O}");
        Visit.GoTo($"export/{table}.{form.Id("format")}{(branch is null ? query : query.Add("branch", $"{branch}"))}");
    }
}
