using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Investing;
using Growr.Features.Loans;

namespace Growr.Features.Rails.Spending;

/// <summary>Lets the next host of an older organization open its payouts, and match them with spends.</summary>
internal static class CarriedSpending
{
    public static void Carry(Carrying carrying)
    {
        var hashes = carrying.Data.Tables.Rows(
            """SELECT "Target" FROM wallet_payouts UNION SELECT "Target" FROM wallet_spends""",
            row => row.GetString(0)).ToHashSet();
        if (hashes.Count == 0) return;
        carrying.NewKeys<WalletPayoutEvents.Ordered>("refund");
        foreach (var stored in carrying.Data.Events(WalletPayout.Kind))
            if (BoxIn(stored.Event) is { } box && !BorrowerTexts.IsSealed(box))
                carrying.Text(carrying.Tenant.Value, Payees.Field, box);

        var rehashed = new Dictionary<string, string>();
        foreach (var target in TypedTargets(carrying).SelectMany(SpellingsOf))
            if (SpendingStore.HashOf(carrying.Before, carrying.Tenant, target) is var hash && hashes.Contains(hash))
                rehashed[hash] = SpendingStore.HashOf(carrying.After, carrying.Tenant, target);
        foreach (var row in carrying.Rows<PayoutRow>().Where(row => rehashed.ContainsKey(row.Target)))
            carrying.Data.Tables.Run("""
                UPDATE wallet_payouts SET "Target" = @p3, "Marks" = replace("Marks", "Target", @p3)
                WHERE "TenantId" = @p1 AND "Key" = @p2
                """, row.TenantId, row.Key, rehashed[row.Target]);
        carrying.Data.Change(db =>
        {
            foreach (var spend in db.Spends) spend.Target = rehashed.GetValueOrDefault(spend.Target, spend.Target);
        });
    }

    private static string? BoxIn(IDomainEvent happened) => happened switch
    {
        WalletPayoutEvents.PayoutPrepared prepared => prepared.Draft.Box,
        WalletPayoutEvents.Released released => released.Box,
        WalletPayoutEvents.Requested requested => requested.Box,
        _ => null,
    };

    // A spend can also go to the target of a loan whose payout was never ordered here.
    private static IEnumerable<string> TypedTargets(Carrying carrying) => carrying.Applications()
        .Select(application => (application.PayoutTo.Rail, application.PayoutTo.Target))
        .Concat(carrying.Data.Events<PaymentEvents.PaymentAdded>()
            .Select(stored => (stored.Event.Facts.Rail, stored.Event.Facts.Target)))
        .Where(to => to is { Target: not null, Rail: not (PaymentRail.MobileMoney or PaymentRail.Bank) })
        .Select(to => BorrowerTexts.Opened(carrying, to.Target!))
        .Concat(CarriedInvesting.Accounts(carrying)).OfType<string>();

    /// <summary>Whatever <see cref="IPaying.TargetOf"/> can make of a typed address or link.</summary>
    private static IEnumerable<string> SpellingsOf(string typed) =>
        from text in new[] { typed, typed.Split(':', 2)[^1].Split('?', '&')[0] }
        from spelling in new[] { text, text.ToLowerInvariant() }
        select spelling.Trim();
}
