using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Escrow;
using Growr.Features.Investing;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Says where and how much to pay for a countersigned contract on a chain or by Lightning. The money is booked,
/// with a receipt, when it has its confirmations. RATE_LIMITED for an hour after ten.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="Amount">A part of it; by default all that its contract leaves to pay.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record AnnounceFunding(IntentId IntentId, Money? Amount = null) : Command<AnnouncedFunding>
{
    protected override async Task<AnnouncedFunding> RunAsync(Call call)
    {
        var ((tenant, _, _), intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        var (sources, places) = (call.Get<WatchedSources>(), call.Get<PayPlaces>());
        var terms = intent.Contract?.Commitment ?? throw NothingToPay;
        if (intent.AwaitsCountersignature())
            throw new RefusedError(Codes.IllegalState, "Do not pay before the lender has countersigned the contract.");
        var project = await call.TakingMoneyAsync(tenant, intent);
        var (source, status, _) = project.Funding.First(one => one.Source.Id == terms.SourceId);
        var kind = sources.RailOf(source) ?? throw WatchedSources.NotWatched;
        var earlier = await places.FindAsync(tenant, places.CodeOf(tenant, call.Command.Value));
        var amount = Amount ?? earlier?.Quote?.Amount ?? intent.LeftToPay() ?? throw NothingToPay;
        var order = new PlaceOrder(call.Command.Value, PlacePurpose.OfIntent(project.Key, source.Id, IntentId))
        {
            Amount = amount,
            Token = source.TokenName,
            Address = terms.FundingAddress is { } own ? kind.AddressOf(own) ?? throw WatchedSources.NotWatched
                : source.HasPlaces() ? null
                : (await sources.ListenAsync(tenant, project.Key, source)).Place,
        };
        var given = await call.AnnounceAsync(tenant, kind, order,
            intent.LeftToPay() is not { IsPositive: true } left ? NothingToPay
            : await call.Get<Escrows>().FindAsync(tenant, IntentId) is not null
                ? new RefusedError(Codes.IllegalState, "This investment has an escrow. Pay only to its address.")
            : status != FundingStatus.Active
                ? new RefusedError(Codes.IllegalState, "The project does not take money now.")
            : amount.Currency != left.Currency || amount > left || amount < source.FundingMinAmount
                ? RefusedError.Invalid(
                    "amount", $"One payment is at least {source.FundingMinAmount}, and {left} is left to pay.")
            : null);
        return new(given.Code, IntentId, kind.Name, amount, PayToView.Of(kind, given));
    }

    private static RefusedError NothingToPay => new(Codes.IllegalState, "No signed contract waits for money here.");
}
