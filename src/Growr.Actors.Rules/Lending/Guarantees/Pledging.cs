using System.Collections.Immutable;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>A group's joint liability: a loan takes equal guarantees from the pledges of the other members.</summary>
public static class Pledging
{
    public static Refusal NoRoom => Refuse(Codes.IllegalState,
        "The pledges of the other members do not have enough room for this loan. Add a guarantor instead.");

    internal static Decision<ILoanEvent> Take(Loan loan, ImmutableArray<OfferedPledge> pledges, EventMeta meta)
    {
        // Whoever has withdrawn stays out, also if that was a moment ago.
        var open = pledges.Where(pledge => pledge.Number is null
                || Guaranteeing.Find(loan, pledge.Number) is { Named.IsPledged: true, IsBeforePayout: true })
            .OrderBy(pledge => pledge.Number is null).ThenByDescending(pledge => pledge.Room.MinorUnits).ToList();
        var known = open.Count(pledge => pledge.Number is not null);
        var takers = open.Take(known + Guaranteeing.NamedMax - loan.Guarantees.Count).ToList();
        while (takers.MinBy(pledge => pledge.Room.MinorUnits) is { } tightest)
        {
            var part = PartOf(loan, takers);
            if (!part.IsPositive)
                return AlreadyDone<ILoanEvent>();
            if (part <= tightest.Room)
                return Events(loan, takers, part, meta) is [_, ..] events ? Accept(events) : AlreadyDone<ILoanEvent>();
            takers.Remove(tightest);
        }
        return NoRoom;
    }

    /// <summary>She can only withdraw from a guarantee that she knows of.</summary>
    internal static Refusal? PayoutFault(Loan loan) =>
        loan.Guarantees.Exists(guarantee => guarantee.Untold?.News == GuarantorNews.Pledged)
            ? Refuse(Codes.IllegalState, "A member has not been told yet that their pledge covers this loan. Tell "
                + "them, and note that on the loan.")
            : null;

    private static Money PartOf(Loan loan, List<OfferedPledge> takers)
    {
        var amount = loan.Contract!.Amount;
        var asked = loan.Application!.Security!.Cover;
        var rest = loan.Guarantees
            .Where(other => other.Status == GuaranteeStatus.Signed
                && !takers.Exists(pledge => pledge.Number == other.Number))
            .Aggregate(asked.IsZero ? Rational.One : asked.Fraction, (left, other) => left - other.CoverOf(amount));
        var part = amount.Exact() * rest * new Rational(1, takers.Count);
        return Money.Min(amount, part.RoundTo(amount.Currency, RoundingMode.Up, CashUnit.Of(amount.Currency)));
    }

    private static ILoanEvent[] Events(Loan loan, List<OfferedPledge> takers, Money part, EventMeta meta)
    {
        var events = new List<ILoanEvent>();
        var last = loan.Guarantees.Count;
        foreach (var pledge in takers)
        {
            if (Guaranteeing.Find(loan, pledge.Number) is { Status: GuaranteeStatus.Signed } known
                && known.AmountIn(loan) == part)
                continue;
            var number = pledge.Number ?? ++last;
            events.Add(
                new GuarantorNamed(meta, loan.Key, number, pledge.Guarantor, Hint: "", part) { IsPledged = true });
            events.Add(new GuaranteeSigned(
                meta, loan.Key, number, pledge.ContractHash, Guaranteeing.PlanOf(loan), IsByCard: false));
        }
        return [.. events];
    }
}
