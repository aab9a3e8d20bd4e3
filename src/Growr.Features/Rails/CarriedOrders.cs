using System.Text.Json;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>
/// Carries the IDs by which providers refuse duplicates. The old host may go on after a copy is made, so the copy also
/// has the IDs of the orders that it could give next.
/// </summary>
internal static class CarriedOrders
{
    private const int AttemptsAhead = 3;

    public static void Carry(Carrying carrying)
    {
        var rails = carrying.Rows<RailRow>().ToList();
        foreach (var rail in rails)
            CarryAccount(carrying, rail);
        foreach (var item in carrying.Rows<RailItemRow>(rows => rows.Where(row => row.Payer != null)))
            carrying.Text($"{item.Entity()}", "payer", item.Payer);
        if (rails is []) return;
        foreach (var order in Payouts(carrying.Data).Concat(Returns(carrying.Data)).Concat(Prompts(carrying.Data)))
            Rail.IdOf(carrying.Keys, carrying.Tenant, order);
    }

    private static void CarryAccount(Carrying carrying, RailRow rail)
    {
        var box = rail.Setup ?? rail.FormerSetup;
        if (carrying.Text($"rail|{rail.TenantId}", rail.Provider, box) is not { } json) return;
        var setup = JsonSerializer.Deserialize<RailSetup>(json)!;
        // The adapter only names its account, and needs no connection for that.
        var provider = MoneyProviders.Named(rail.Provider)!.Open(new(setup.Url, setup.Settings, null!, null!));
        Rail.HashOf(carrying.Keys, setup.Url, provider.PayingAccount);
    }

    private static IEnumerable<string> Payouts(MovingData data)
    {
        var settled = data.Events<PayoutEvents.PayoutSettled>().Select(stored => stored.Entity.Key).ToHashSet();
        var lastNumbers = new Dictionary<(LoanKey, PaymentDirection), int>();
        var paid = new HashSet<PayoutAttempt>();
        foreach (var (payout, ordered) in data.Events<PayoutEvents.PayoutOrdered>())
        {
            var attempt = ordered.Order.Attempt;
            if (attempt is var (loan, direction, number))
                lastNumbers[(loan, direction)] = Math.Max(number, lastNumbers.GetValueOrDefault((loan, direction)));
            if (!settled.Contains(payout.Key))
                yield return attempt is null ? Rail.NameOf(OrderKind.Payout, payout.Key, 0) : Rail.NameOf(attempt);
            else if (attempt is not null)
                paid.Add(attempt);
        }
        var ahead =
            from loan in data.Entities(EntityKinds.Loans)
            let key = new LoanKey(loan.Key)
            from direction in UnpaidOf(data, loan)
            from number in Enumerable.Range(1, lastNumbers.GetValueOrDefault((key, direction)) + AttemptsAhead)
            select new PayoutAttempt(key, direction, number);
        foreach (var attempt in ahead.Where(attempt => !paid.Contains(attempt)))
            yield return Rail.NameOf(attempt);
    }

    private static IEnumerable<PaymentDirection> UnpaidOf(MovingData data, EntityId id)
    {
        var loan = data.EventsOf<ILoanEvent>(id).Aggregate(Loan.Empty(id), (state, happened) => state.Apply(happened));
        if (loan.Status is LoanStatus.Draft or LoanStatus.Approved) yield return PaymentDirection.Disbursement;
        if (loan.Account is null) yield break;
        var owed = LoanViews.Of(loan);
        if (owed.CashBackDue.IsPositive) yield return PaymentDirection.CashBack;
        if (owed.RiskDeposit.IsPositive) yield return PaymentDirection.DepositReturn;
        if (owed.CreditBalance.IsPositive) yield return PaymentDirection.Refund;
    }

    private static IEnumerable<string> Returns(MovingData data)
    {
        var ordered = data.Events<ArrivalEvents.ReturnOrdered>().CountBy(stored => stored.Entity.Key).ToDictionary();
        var unmatched = data.Events<ArrivalEvents.ArrivalUnmatched>().Select(stored => stored.Entity.Key);
        return from arrival in unmatched.Union(ordered.Keys)
               from number in Enumerable.Range(1, ordered.GetValueOrDefault(arrival) + AttemptsAhead)
               select Rail.NameOf(OrderKind.Return, arrival, number);
    }

    private static IEnumerable<string> Prompts(MovingData data)
    {
        var open = new HashSet<string>();
        foreach (var stored in data.Events(EntityKinds.Expected))
            if (stored.Event is ExpectedEvents.Announced { Facts.WantsPrompt: true })
                open.Add(stored.Entity.Key);
            else if (stored.Event is ExpectedEvents.PromptMoved { Status: PromptStatus.Over })
                open.Remove(stored.Entity.Key);
        return open.Select(prompt => Rail.NameOf(OrderKind.Prompt, prompt, 0));
    }
}
