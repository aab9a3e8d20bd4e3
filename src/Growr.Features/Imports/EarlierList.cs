using Growr.Actors.Payments;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>
/// Notices last month's file under a new reference. Deductions often stay the same, so only a person can tell it from
/// this month's.
/// </summary>
internal static class EarlierList
{
    /// <returns>Null unless a recent transfer had the same amount for over three in four of its members.</returns>
    public static Refusal? FaultOf(ListPlan plan, DateOnly on, IndexedPeople index, List<CashFacts> held)
    {
        var amounts = plan.Members.Where(member => member.Amount.IsPositive)
            .ToDictionary(member => member.Borrower.Id, member => member.Amount);
        var since = on.AddMonths(-MonthsMax);
        var payments = index.RowsOf(Tables.Payments, new RowQuery().Where("value_on", ">=", since), amounts.Keys)
            .FindAll(payment => payment is
            {
                Direction: PaymentDirection.Repayment, Status: PaymentStatus.Confirmed, Rail: PaymentRail.Bank,
                Proof: not null, Method: not (ConfirmationMethod.Moved or ConfirmationMethod.TopUp),
            });
        var entered = index.WithOwners(payments)
            .Select(one => (Proof: one.Row.Proof!, one.Row.On, Member: one.Borrower?.Id, one.Row.Amount))
            .Concat(held.Where(facts => facts.On >= since)
                .Select(facts => (Proof: facts.Reference, facts.On, Member: facts.MemberId, facts.Amount)));
        var same =
            from transfer in entered.GroupBy(one => (Proof: Reference.Canonical(one.Proof), one.On))
            let had = transfer.ToLookup(one => one.Member, one => one.Amount.MinorUnits)
            where 4 * amounts.Count(one => had[one.Key].Sum() == one.Value.MinorUnits) > 3 * amounts.Count
            orderby transfer.Key.On descending
            select new Refusal(Codes.Duplicate, $"The transfer {TypedText.Quoted(transfer.First().Proof)} of "
                + $"{transfer.Key.On:yyyy-MM-dd} had the same amount for most of these members. Check that this is not "
                + $"its list again, and say that it is a separate payment.");
        return same.FirstOrDefault() is { } refusal ? refusal with { Field = "isSeparate" } : null;
    }

    private const int MonthsMax = 4;
}
