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
            var needed = NeededOf(loan, takers);
            if (!needed.IsPositive)
                return AlreadyDone<ILoanEvent>();
            var parts = PartsOf(needed, takers, loan.Contract!.Amount);
            if (parts.TrueForAll(taken => taken.Part.IsPositive && taken.Part <= taken.Pledge.Room))
                return Events(loan, parts, meta) is [_, ..] events ? Accept(events) : AlreadyDone<ILoanEvent>();
            takers.Remove(tightest);
        }
        return NoRoom;
    }

    /// <summary>She can only withdraw from a guarantee that she knows of.</summary>
    public static Refusal? PayoutFault(IEnumerable<UntoldNews?> untold) =>
        untold.Any(news => news?.News == GuarantorNews.Pledged)
            ? Refuse(Codes.IllegalState, "A member has not been told yet that their pledge covers this loan. Tell "
                + "them, and note that on the loan.")
            : null;

    private static Money NeededOf(Loan loan, List<OfferedPledge> takers)
    {
        var amount = loan.Contract!.Amount;
        var asked = loan.Application!.Security!.Cover;
        var rest = loan.Guarantees
            .Where(other => other.Status == GuaranteeStatus.Signed
                && !takers.Exists(pledge => pledge.Number == other.Number))
            .Aggregate(asked.IsZero ? Rational.One : asked.Fraction, (left, other) => left - other.CoverOf(amount));
        return (amount.Exact() * rest).RoundTo(amount.Currency, RoundingMode.Up, CashUnit.Of(amount.Currency));
    }

    // The odd coins go to the pledges with most room for each such part, so that a group can use all of its pledges.
    private static List<(OfferedPledge Pledge, Money Part)> PartsOf(
        Money needed, List<OfferedPledge> takers, Money most)
    {
        var coin = CashUnit.Of(needed.Currency);
        var (coins, odd) = Math.DivRem(needed.MinorUnits / coin, takers.Count);
        var part = Math.Max(1, coins * coin);
        var larger = takers.Index()
            .OrderByDescending(taker => new Rational(
                taker.Item.Room.MinorUnits, Math.Max(1, taker.Item.Room.MinorUnits / part)))
            .Take((int)odd).Select(taker => taker.Index).ToList();
        return
        [
            .. from taker in takers.Index()
               let count = larger.Contains(taker.Index) ? coins + 1 : coins
               select (taker.Item, Money.Min(most, new(count * coin, needed.Currency))),
        ];
    }

    private static ILoanEvent[] Events(Loan loan, List<(OfferedPledge Pledge, Money Part)> parts, EventMeta meta)
    {
        var events = new List<ILoanEvent>();
        var last = loan.Guarantees.Count;
        foreach (var (pledge, part) in parts)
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
