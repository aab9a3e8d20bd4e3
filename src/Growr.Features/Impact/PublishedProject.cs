using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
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
/// <param name="Months">The figures at the end of each month, oldest first.</param>
internal sealed record PublishedProject(
    ProjectKey Key, string? Name, string? Sector, TenantId OrganizationId, string Organization, string Country,
    Currency Currency, string Book, ImmutableArray<PublishedMonth> Months)
{
    public static IEnumerable<PublishedProject> In(Organization lender, BookHandle loans, BookReader projects) =>
        from row in loans.Read().Rows(BookKeys.AllAggregates)
        group row.Value by new ProjectKey(row.Value.Text("projectKey")) into months
        let project = projects.Row(BookKeys.Project(months.Key))
        let currency = Currency.Parse(months.First().Text("currency"))
        select new PublishedProject(
            months.Key, (string?)project?["name"], (string?)project?["impact"]?["sector"], lender.Id, lender.Name,
            lender.Country, currency, loans.Key.ToId(), [.. months.Select(row => PublishedMonth.Of(row, currency))]);
}

/// <summary>
/// A project's figures from its start to the end of a month. A figure is null if it could tell about fewer than five
/// people.
/// </summary>
/// <param name="Month">First day of the month.</param>
/// <param name="Loans">Number of loans that were paid out.</param>
/// <param name="Borrowers">Number of people who got them.</param>
/// <param name="Disbursed">Sum of these loans.</param>
/// <param name="Repaid">Everything that was repaid: principal, interest and charges.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed.</param>
/// <param name="WrittenOff">Principal that was written off.</param>
/// <param name="RepaymentRatePercent">How many percent of what was due so far is paid.</param>
/// <param name="Par30Percent">How many percent of the principal that is owed belong to loans more than 30 days
/// late.</param>
internal sealed record PublishedMonth(
    DateOnly Month, int Loans, int Borrowers, Money? Disbursed, Money? Repaid, Money? OutstandingPrincipal,
    Money? WrittenOff, int? RepaymentRatePercent, int? Par30Percent)
{
    public static PublishedMonth Of(JsonObject row, Currency currency)
    {
        return new(
            DateOnly.ParseExact(row.Text("month"), "yyyy-MM", CultureInfo.InvariantCulture), (int)row["loans"]!,
            (int)row["borrowers"]!, Amount("disbursed"), Amount("repaid"), Amount("outstandingPrincipal"),
            Amount("writtenOff"), (int?)row["repaymentRatePercent"], (int?)row["par30Percent"]);

        Money? Amount(string name) => (string?)row[name] is { } text ? Money.Parse(text, currency) : null;
    }
}
