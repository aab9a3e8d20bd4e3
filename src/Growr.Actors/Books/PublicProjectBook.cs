using System.Text.Json.Nodes;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Books;

/// <summary>What strangers may know of public projects, from their activation on, and how credentials of the organization stand. Built from allow-lists only.</summary>
public sealed class PublicProjectBook : IBook
{
    private readonly PublicProjects _public = new();

    public IEnumerable<BookRow> Project(JournalEntry entry) => entry.Event is BusinessDayEvents.MonthRecorded month
        ? [new(BookKeys.ClosedMonth(Coarse.Month(month.Month)), new JsonObject { ["hash"] = month.Hash, ["v"] = 1 })]
        : StatusRows.Of(entry).Concat(ProjectsOf(entry));

    public void Replay(JournalEntry entry) => _public.Learn(entry);

    private IEnumerable<BookRow> ProjectsOf(JournalEntry entry)
    {
        if (entry.Event is not IProjectEvent { ProjectKey: var key } || !ProjectBook.ChangesRecord(entry.Event)) yield break;
        var wasShown = _public.Shows(key);
        _public.Learn(entry);
        if (_public.Shows(key)) yield return new BookRow(BookKeys.Project(key), Sanitized(ProjectBook.Record(entry)));
        // Marked, not deleted: the reference's get may still find a deleted key.
        else if (wasShown) yield return new BookRow(BookKeys.Project(key), new JsonObject { ["key"] = key.Value, ["status"] = "WITHDRAWN", ["v"] = 1 });
    }

    /// <summary>The public form of a row of the full book.</summary>
    /// <param name="record">The row.</param>
    /// <param name="neededSources">IDs of the sources that the reader needs even if they are inactive.</param>
    public static JsonObject Sanitized(JsonObject record, params string?[] neededSources)
    {
        var shown = record.Only(
            "key", "status", "profileUrl", "bannerUrl", "startDate", "endDate", "amount", "currency", "loanType", "repaymentModel",
            "riskDepositRate", "loanMinDuration", "loanMaxDuration", "loanMinAmount", "loanMaxAmount", "loanTerms", "debtSharing",
            "isInviteOnly", "isOpenToNewcomers", "criteriaVersion", "v");
        shown["name"] = Cleaned(record, "name");
        shown["description"] = Cleaned(record, "description");
        if (record["impact"] is JsonObject impact) shown["impact"] = impact.Only("sdg", "sector", "borrowersTarget", "region");
        if (record["eligibilityCriteria"] is JsonObject criteria) shown["eligibilityCriteria"] = CriteriaShape.Of(criteria);
        shown["funding"] = new JsonArray([.. Listed(record["funding"]!.AsArray(), neededSources).Select(SourceShape)]);
        return shown;
    }

    // Other nodes drop a project with more sources, so the oldest inactive ones are left out.
    private static IEnumerable<JsonObject> Listed(JsonArray sources, string?[] needed) => sources
        .Select(source => source!.AsObject())
        .OrderBy(source => (needed.Contains((string?)source["id"]), (string?)source["status"] == "ACTIVE"))
        .TakeLast(ProjectValidation.FundingSourcesMax).OrderBy(source => source.GetElementIndex());

    private static JsonObject SourceShape(JsonObject source)
    {
        var shown = source.Only("id", "type", "status", "networkName", "tokenName", "interestRate", "leverageFactor", "fundingMinAmount",
            "fundingMaxAmount", "tranche");
        shown["terms"] = Cleaned(source, "terms");
        // What stands as the address of a bank source is an account.
        if ((string?)source["networkName"] != "BANK" && source["fundingAddress"] is { } address) shown["fundingAddress"] = address.DeepClone();
        return shown;
    }

    private static string Cleaned(JsonObject record, string text) => PrivacyFilter.Clean((string?)record[text] ?? "");
}
