using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>
/// What an investment is due on each day of its project's senior terms. It is empty for junior capital, without terms,
/// and until money has arrived.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
[Named("capitalDues"), Needs(Act.HandleIntents)]
internal sealed record ListCapitalDues(IntentId IntentId) : Query<IReadOnlyList<CapitalDue>>
{
    protected override async Task<IReadOnlyList<CapitalDue>> RunAsync(Call call)
    {
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        return await call.Node.Funding.Find(id.Tenant, intent.ProjectKey) is { } account
            ? CapitalDues.Of(account, await call.Node.TodayAsync(id.Tenant), IntentId.Value)
            : [];
    }
}
