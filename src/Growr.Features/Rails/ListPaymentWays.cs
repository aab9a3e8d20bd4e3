using Growr.Actors.Tenancy;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>The providers of mobile money that your organization has connected, for borrowers and staff.</summary>
[Named("paymentWays"), Needs(Act.ReadLoans)]
internal sealed record ListPaymentWays : Query<IReadOnlyList<PaymentWay>>
{
    protected override async Task<IReadOnlyList<PaymentWay>> RunAsync(Call call) =>
    [
        .. (call.Node.Has(call.Tenant) ? await call.RailsAsync() : []).Where(rail => rail.IsWorking).Select(rail =>
            new PaymentWay(rail.Kind.Name, rail.Kind.Title, rail.Provider.Paybill,
                rail.Provider.Takes(OrderKind.Prompt), rail.Provider.Takes(OrderKind.Payout))),
    ];
}
