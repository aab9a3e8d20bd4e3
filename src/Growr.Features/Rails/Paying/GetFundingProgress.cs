using Growr.Actors.Tenancy;
using Growr.Features.Escrow;
using Growr.Features.Investing;

namespace Growr.Features.Rails.Paying;

/// <summary>What to send for a contract, and what has come. Null before it is signed, and where admins enter money.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
[Named("fundingProgress"), Needs(Act.HandleIntents)]
internal sealed record GetFundingProgress(IntentId IntentId) : Query<FundingProgress?>
{
    protected override async Task<FundingProgress?> RunAsync(Call call)
    {
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        var progress = await call.Get<FundingProgresses>().OfAsync(id.Tenant, intent);
        return progress?.Quote is not null && await call.Get<Escrows>().FindAsync(id.Tenant, IntentId) is not null
            ? progress with { Quote = null }
            : progress;
    }
}
