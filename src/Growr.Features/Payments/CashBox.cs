using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>The cash of one person, or of the office, in one currency.</summary>
/// <param name="Balance">What it holds now.</param>
/// <param name="Sources">Its entries, and its payments of each direction. Each is read newest day first.</param>
internal sealed record CashBox(Money Balance, IReadOnlyList<IEnumerable<CashBoxLine>> Sources)
{
    /// <param name="call">Of the organization.</param>
    /// <param name="holder">Null for the office, which has all cash that no person holds.</param>
    /// <param name="currency">Of the box.</param>
    public static async Task<CashBox> OpenAsync(Call call, ActorId? holder, Currency currency)
    {
        var (lists, moved) = (await call.Node.ListsAsync(call.OwnTenant), await CashMovements.ReadAsync(call));
        var entries = (
            from entry in await CashBook.AllAsync(call.Node, call.OwnTenant)
            where entry.Status == CashEntryStatus.Posted && entry.Facts.Amount.Currency == currency
            from amount in ChangesOf(entry, holder)
            orderby entry.Facts.On descending
            select new CashBoxLine(entry.Key, entry.Facts.On, amount) { Entry = entry.Facts }).ToList();
        var cash = new PaymentFilter { Rail = PaymentRail.Cash, Status = PaymentStatus.Confirmed };
        var sums = cash.SumsIn(lists).Where(sum => sum.Amount.Currency == currency).ToList();
        var paid = holder is { } person
            ? [moved.NetOf(person, currency)]
            : sums.Select(sum => sum.Direction.Signed(sum.Amount))
                .Concat(moved.People.Select(one => -moved.NetOf(one, currency)));
        var directions = sums.Select(sum => sum.Direction).Distinct()
            .Where(direction => holder is null || direction != PaymentDirection.Disbursement);
        var keptBack = new Lazy<Dictionary<PaymentKey, Money>>(() =>
            NewestFirst(lists, cash with { CollectedBy = ActorId.System })
                .Where(payment => payment.Method == ConfirmationMethod.TopUp)
                .ToDictionary(payment => payment.Key, payment => payment.Amount));
        return new(
            paid.Concat(entries.Select(line => line.Amount)).Aggregate(Money.Zero(currency), (sum, one) => sum + one),
            [entries, .. directions.SelectMany(CollectorsOf, PaymentsOf)]);

        // The repayments of the office include those that the node has posted.
        IEnumerable<ActorId?> CollectorsOf(PaymentDirection direction) =>
            direction != PaymentDirection.Repayment ? [null]
            : holder is null ? [ActorId.System, CashFloat.Office]
            : [holder];

        IEnumerable<CashBoxLine> PaymentsOf(PaymentDirection direction, ActorId? collector) =>
            from payment in NewestFirst(lists, cash with { Direction = direction, CollectedBy = collector })
            where payment.CashHolder == holder && payment.Amount.Currency == currency
                && payment.Method != ConfirmationMethod.TopUp
            select new CashBoxLine(payment.Key.Value, payment.On, direction.Signed(CashOf(payment)))
            {
                Direction = direction,
                LoanKey = payment.LoanKey,
                ProjectKey = payment.ProjectKey,
            };

        // What a top-up keeps back has never left the box.
        Money CashOf(PaymentEntry payment) => payment.Direction == PaymentDirection.Disbursement
            && keptBack.Value.TryGetValue(Settlement.KeyOf(payment.Key), out var kept)
                ? payment.Amount - kept
                : payment.Amount;
    }

    /// <summary>What it held at the end of a day.</summary>
    public Money BalanceOn(DateOnly day) => Sources.SelectMany(source => source.TakeWhile(line => line.On > day))
        .Aggregate(Balance, (balance, line) => balance - line.Amount);

    /// <summary>Whether it was empty at the end of a day, or of a later one.</summary>
    public bool WasEmptySince(DateOnly day)
    {
        var balance = Balance;
        foreach (var lines in Sources.SelectMany(source => source.TakeWhile(line => line.On > day))
            .GroupBy(line => line.On).OrderByDescending(lines => lines.Key).TakeWhile(_ => balance.IsPositive))
            balance = lines.Aggregate(balance, (before, line) => before - line.Amount);
        return !balance.IsPositive;
    }

    /// <summary>Without their number, a collector's few payments would be looked for among all others.</summary>
    private static IEnumerable<PaymentEntry> NewestFirst(ListReader lists, PaymentFilter filter)
    {
        var count = filter.SumsIn(lists).Sum(sum => sum.Count);
        var query = filter.Query(PaymentOrder.On) with { IsDown = true, Count = count };
        return count == 0 ? [] : lists.All(Tables.Payments, query);
    }

    /// <summary>Of a person's entries, only a handover reaches the office.</summary>
    private static IEnumerable<Money> ChangesOf(CashEntry entry, ActorId? holder) =>
        holder is not null
            ? entry.AgentId == holder ? [entry.Facts.IsGain() ? entry.Facts.Amount : -entry.Facts.Amount] : []
        : entry.AgentId is not null ? entry.Facts.Kind == CashEntryKind.Handover ? [entry.Facts.Amount] : []
        : entry.Facts.Changes().Where(change => change.Account == PaymentRail.Cash).Select(change => change.Amount);
}
