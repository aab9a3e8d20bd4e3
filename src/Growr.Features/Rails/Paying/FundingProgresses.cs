using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Paying;

/// <summary>How far contracts are paid, for investors here and on other nodes. Callers check who may see it.</summary>
internal sealed class FundingProgresses(
    GrowrNode node, Wallets wallets, WatchedSources sources, PayPlaces places, WatchedMoney money, AccountsStore store)
    : IPaymentsUnderWay
{
    public async Task<bool> HasAnyAsync(TenantId tenant, Intent intent) =>
        await OfAsync(tenant, intent) is { } progress && progress.Payments.Any(one => one.State == SeenState.Seen);

    public async Task<FundingProgress?> OfAsync(TenantId tenant, Intent intent)
    {
        if (wallets.Offered is [] || intent.LeftToPay() is not { } left)
            return null;
        var (terms, project) = (intent.Contract!.Commitment, (await node.Projects.Find(tenant, intent.ProjectKey))!);
        if (project.Funding.FirstOrDefault(one => one.Source.Id == terms.SourceId) is not var (source, status, _)
            || sources.RailOf(source) is not { } kind)
            return null;
        var id = intent.Id.Value;
        var rows = await store.DoAsync(db => db.SightingsOf(tenant).Where(row => row.IntentId == id)
            .OrderByDescending(row => row.SeenAt).ThenBy(row => row.Key).Take(ShownMax).ToListAsync());
        var given = left.IsPositive && status == FundingStatus.Active && project.Status == ProjectStatus.Activated
            ? await NewestAsync(tenant, kind, intent, source)
            : null;
        // A wallet that was replaced may be in other hands.
        if (given is { Invoice: not null } && (await wallets.CurrentAsync(tenant, kind))?.Number != given.Wallet)
            given = null;
        // Tables keep whole milliseconds.
        var holds = given?.Quote!.Amount <= left
            && !rows.Exists(row => row.State < SightState.Gone && row.SeenAt > given!.At.AddMilliseconds(-1));
        return new(Money.Max(left, Money.Zero(left.Currency)), holds ? PayQuote.Of(kind, given!) : null,
        [
            .. (await Task.WhenAll(rows.Select(money.ShownAsync))).Select(one => SeenPayment.Of(one) with
            {
                Proof = one.Proof,
                ProofUrl = one.ProofUrl,
                FundingKey = one.IsCounted ? one.FundingKey : null,
            }),
        ]);
    }

    private async Task<GivenPlace?> NewestAsync(TenantId tenant, IWatchedRail kind, Intent intent, FundingSource source)
    {
        var (purpose, now) = (PlacePurpose.OfIntent(intent.ProjectKey, source.Id, intent.Id), node.Now);
        // The intents of a source share its typed address.
        var owner = PayPlaces.OwnerOf(
            source.HasPlaces() ? purpose : purpose with { IntentId = null }, kind.FindToken(source.TokenName)!.Name);
        var codes = await store.DoAsync(db => (
            from place in db.Places
            where place.TenantId == tenant.Value && place.Owner == owner
            join code in db.PlaceCodes on new { place.TenantId, place.Place } equals new { code.TenantId, code.Place }
            where code.Until > now
            orderby code.At descending
            select code.Code).Take(CodesMax).ToListAsync());
        foreach (var code in codes)
            if (await places.FindAsync(tenant, code) is { Quote: not null } given && given.Purpose == purpose)
                return given;
        return null;
    }

    private const int ShownMax = 20, CodesMax = 200;
}
