using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Impact;

/// <summary>What the public books say about one project.</summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Name">Name of the project; null if it is no longer public. What was published of it still
/// counts.</param>
/// <param name="Sector">Sector in the organization's words; null if none was given.</param>
/// <param name="OrganizationId">ID of the organization that lends.</param>
/// <param name="Organization">Name of the organization.</param>
/// <param name="Country">Country in which it lends: two letters of ISO 3166-1, such as KE.</param>
/// <param name="Currency">Currency of the project.</param>
/// <param name="Book">Key of the public book of loans that has these figures; see `bookProof`.</param>
/// <param name="Months">The figures at the end of each month, oldest first. Once a project has ended and is owed
/// nothing, it has only the months in which they have changed.</param>
internal sealed record PublishedProject(
    ProjectKey Key, string? Name, string? Sector, TenantId OrganizationId, string Organization, string Country,
    Currency Currency, string Book, ImmutableArray<PublishedMonth> Months)
{
    /// <summary>DID of the organization; null unless you ask with `network`.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? OrganizationDid { get; init; }

    /// <summary>DID of its node; null unless you ask with `network`.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? NodeDid { get; init; }

    /// <summary>The checked domain of its node; null without one, and unless you ask with `network`.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Domain { get; init; }

    /// <summary>When these figures were last known to be the newest; null unless you ask with `network`.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateTimeOffset? SeenAt { get; init; }

    public static IEnumerable<PublishedProject> In(Organization lender, BookHandle loans, BookReader projects) =>
        from row in loans.Read().Rows(BookKeys.AllAggregates)
        group row.Value by new ProjectKey(row.Value.Text("projectKey")) into months
        let project = projects.Row(BookKeys.Project(months.Key))
        let currency = Currency.Parse(months.First().Text("currency"))
        select new PublishedProject(
            months.Key, (string?)project?["name"], (string?)project?["impact"]?["sector"], lender.Id, lender.Name,
            lender.Country, currency, loans.Key.ToId(), [.. months.Select(row => PublishedMonth.Of(row, currency))]);
}
