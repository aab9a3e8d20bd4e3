using Growr.Actors.Tenancy;
using Growr.Features.Core.Metering;

namespace Growr.Features.Operating;

/// <summary>
/// What organizations have used in a month of UTC, without persons. Operators get all, also those that have moved or
/// were deleted; admins get their own, and others none.
/// </summary>
/// <param name="Month">Any day of the month.</param>
[Named("monthlyUsage"), Needs(Act.ReadOrganization)]
internal sealed record ListMonthlyUsage(DateOnly Month) : ListQuery<Page<MonthlyUsage>>
{
    protected override async Task<Page<MonthlyUsage>> RunAsync(Call call)
    {
        if (call.Caller.Role is not (Role.NodeOperator or Role.OriginatorAdmin))
            return this.EmptyPage<MonthlyUsage>();
        var only = call.Caller.Role == Role.NodeOperator ? (TenantId?)null : call.Tenant;
        var all = await call.Get<UsageMeter>().ReadAsync(UsageRow.MonthOf(Month), only);
        return this.PageOf(all, "usage/", parts => parts.Key.Value, parts =>
        {
            return new MonthlyUsage(
                parts.Key, call.Node.FindOrganization(parts.Key)?.Name, Sum(UsageKind.ActiveLoans),
                Sum(UsageKind.Members), Sum(UsageKind.StoredBytes), Sum(UsageKind.Texts), Sum(UsageKind.StoppedTexts),
                Sum(UsageKind.Emails), Sum(UsageKind.Requests));

            long Sum(UsageKind kind) => parts.Where(part => part.Kind == kind).Sum(part => part.Amount);
        });
    }
}

/// <summary>What one organization has used in one month.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Name">Its present name; null once it is deleted.</param>
/// <param name="ActiveLoans">The highest daily count of its loans that are DISBURSED or DEFAULTED.</param>
/// <param name="Members">The highest daily count of its borrowers, also those who are invited or blocked.</param>
/// <param name="StoredBytes">The highest daily size of its events, documents, people and audit log.</param>
/// <param name="Texts">Text messages that the gateway has accepted. Each part of a long one counts.</param>
/// <param name="StoppedTexts">Text messages that its quota has kept from being sent.</param>
/// <param name="Emails">E-mails that the mail server has accepted.</param>
/// <param name="Requests">HTTP requests of its signed-in people and its API keys.</param>
public sealed record MonthlyUsage(
    TenantId OrganizationId, string? Name, long ActiveLoans, long Members, long StoredBytes, long Texts,
    long StoppedTexts, long Emails, long Requests);
