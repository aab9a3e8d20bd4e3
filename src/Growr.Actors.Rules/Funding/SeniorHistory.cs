using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using static Growr.Actors.Funding.FundingEvents;
using static Growr.Actors.Funding.SeniorEvents;

namespace Growr.Actors.Funding;

/// <summary>
/// What events do to a <see cref="SeniorStanding"/>. The end of a day sets the means. Until the next one, only
/// reservations and capital change them: a repayment was counted as planned principal already.
/// </summary>
internal static class SeniorHistory
{
    /// <param name="before">The account before the event.</param>
    /// <param name="account">The account after all other rules have applied it.</param>
    /// <param name="event">What happened.</param>
    public static FundingAccount Apply(FundingAccount before, FundingAccount account, IFundingEvent @event) =>
        (@event, account.Senior) switch
        {
            (SeniorTermsSet e, _) => Counted(
                account with { StayingOut = new() },
                new(e.Terms, e.Meta.At, e.On, e.Means, [], [], Breaches.None, [], [], HealthState.Good, e.On)),
            (_, null) => account,
            (DayJudged e, var senior) =>
                Counted(account, senior with { Today = e.On.AddDays(1), Breach = e.Breach, Means = e.Means }),
            (BreachWaived e, var senior) => Stated(account, senior with
            {
                Waivers = senior.Waivers.RemoveAll(one => one.IntentId == e.IntentId).Add(new(e.IntentId, e.Until)),
            }),
            (FundsReserved { StaysOut: { } late } e, var senior) => account with
            {
                Senior = senior with { Means = [.. senior.Means.Zip(late, (means, part) => means - part)] },
                StayingOut = account.StayingOut.SetItem(e.LoanKey, new(late)),
            },
            (ReservationReleased e, var senior) when account.StayingOut.TryGetValue(e.LoanKey, out var late) =>
                account with
                {
                    Senior = senior with { Means = [.. senior.Means.Zip(late.ByDay, (means, part) => means + part)] },
                    StayingOut = account.StayingOut.Remove(e.LoanKey),
                },
            (FundsDisbursed e, _) => account with { StayingOut = account.StayingOut.Remove(e.LoanKey) },
            // What can still be refused begins no new state.
            (FundingAnnounced, var senior) =>
                account with { Senior = Recounted(account, Moved(before, account, senior)) },
            (FundingReceived or FundingRepaid or FundingRejected or FundingReverted
                or HeldRefundEvents.RefundHeld or HeldRefundEvents.RefundReleased
                or MissingCashEvents.MissingCashNoted, var senior) =>
                Counted(account, Moved(before, account, senior) with
                {
                    Bounced = BouncedAfter(account, senior.Bounced, @event),
                }),
            _ => account,
        };

    /// <summary>Cash that no approved loan holds. What is on its way to senior capital is still due, so it
    /// counts.</summary>
    public static Money FreeCash(FundingAccount account) => account.Held.Where(row => row.Tranche == Tranche.Senior)
        .Aggregate(account.Balance.Cash, (sum, row) => sum + row.Amount)
        - (account.Missing?.Total() ?? Money.Zero(account.Capital!.Currency));

    private static ImmutableArray<FundingKey> BouncedAfter(
        FundingAccount account, ImmutableArray<FundingKey> bounced, IFundingEvent @event) => @event switch
        {
            FundingReverted { HasBounced: true } e => bounced.Add(e.Row.Reverts!.Value),
            FundingRepaid { Row: var sent } => bounced.RemoveAll(key => account.Rows.Find(key)!.Row is var row
                && (row.FundingId, row.IntentId, row.Kind) == (sent.FundingId, sent.IntentId, sent.Kind)),
            _ => bounced,
        };

    private static SeniorStanding Moved(FundingAccount before, FundingAccount account, SeniorStanding senior) =>
        senior with { Means = [.. senior.Means.Select(means => means + FreeCash(account) - FreeCash(before))] };

    private static FundingAccount Counted(FundingAccount account, SeniorStanding senior) =>
        Stated(account, Recounted(account, senior));

    private static SeniorStanding Recounted(FundingAccount account, SeniorStanding senior)
    {
        var view = account.View() with { Senior = senior };
        return senior with
        {
            Unpaid = [.. CapitalDues.Of(view, senior.Today).Select(due => due.Unpaid)],
            Holdings =
            [
                .. from claim in CapitalDues.ClaimsOf(view, senior.Today)
                   where claim is { IntentId: not null, Principal.IsPositive: true }
                       && claim.Entries.Any(row => row.ContractHash is not null)
                   select new SeniorHolding(claim.IntentId!, claim.Principal),
            ],
        };
    }

    private static FundingAccount Stated(FundingAccount account, SeniorStanding senior) => account with
    {
        Senior = Breaches.StateOf(senior) is var state && state != senior.State
            ? senior with { State = state, Since = senior.Today }
            : senior,
    };
}

/// <summary>For each due day, what an approved loan has taken of its room.</summary>
public sealed record RoomTaken(ImmutableArray<Money> ByDay);
