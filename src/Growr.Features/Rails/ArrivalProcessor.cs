using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Payments;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>What the node does about money that has arrived: check it, find its loan, give it back.</summary>
internal sealed class ArrivalProcessor(
    GrowrNode node, AccountsStore store, RailReports reports, LoanFinder finder, HandEntries hand,
    AlikeRepayments alike, DividedArrivals divided)
{
    private static readonly TimeSpan CheckedWithin = TimeSpan.FromHours(1);
    private static readonly TimeSpan AskedAgainFor = TimeSpan.FromDays(6);

    public async Task RunAsync(RailAttempt attempt, CancellationToken stop)
    {
        // Watched money has a queue of its own.
        if (await node.Entities.Query<ArrivalView>(new GetArrival(attempt.Id)) is not { Facts.Rail: null } arrival)
            return;
        (attempt.IsKnown, attempt.Moved) = (true, MovedMoney.Of(arrival, attempt.Row.Moved));
        // The loan may still refuse it, and then the office must find it in its list at once.
        attempt.IsListed = IsListed(arrival) || (attempt.Row.IsListed && arrival.Status == ArrivalStatus.Booking);
        attempt.NeedsPayer = attempt.IsListed || arrival.Status is ArrivalStatus.Seen or ArrivalStatus.Booking;
        await divided.FollowAsync(attempt.Id, arrival, isGone: arrival.Status == ArrivalStatus.TakenBack);
        switch (arrival.Status)
        {
            case ArrivalStatus.Seen:
                await MatchAsync(attempt, arrival);
                break;
            case ArrivalStatus.Unchecked or ArrivalStatus.Returning when IsStopped(attempt, arrival):
                attempt.PutOff(RailAttempt.PauseMax);
                break;
            // The hour can be over before the first question, if the node was off or its date was in doubt.
            case ArrivalStatus.Unchecked
                when (attempt.TriedAt is not null && attempt.Now >= attempt.Resumed(arrival.Since) + CheckedWithin)
                || attempt.RailOf(arrival.Facts.Provider)?.Provider.Takes(OrderKind.Check) != true:
                await GiveUpAsync(attempt);
                break;
            case ArrivalStatus.Unchecked when attempt.TakeUrgentTurn(arrival.Since):
                await CheckAsync(attempt, arrival, stop);
                break;
            case ArrivalStatus.Returning when attempt.TakeUrgentTurn(arrival.Since):
                await ReturnAsync(attempt, arrival, stop);
                break;
            case ArrivalStatus.Booked when arrival.PaymentKey is { } key
                && await node.Payments.Find(attempt.Id.Tenant, key) is { Status: PaymentStatus.Reversed }:
                await reports.SendAsync((command, by) => new ArrivalCommands.Unbook(attempt.Id, command, by, key));
                attempt.DueAt = attempt.Now + MobileMoney.RetryAfter;
                break;
            case not (ArrivalStatus.Unchecked or ArrivalStatus.Returning or ArrivalStatus.Booking):
                await WatchAsync(attempt, arrival, stop);
                break;
        }
    }

    public static bool IsListed(ArrivalView arrival) =>
        arrival.Doubt is not null || arrival.Status is ArrivalStatus.Unchecked or ArrivalStatus.Returning;

    private async Task MatchAsync(RailAttempt attempt, ArrivalView arrival)
    {
        var (id, facts) = (attempt.Id, arrival.Facts);
        var code = facts.Code is null ? default : Expected.IdOf(id.Tenant, facts.Code);
        var expected = facts.Code is null ? null : await node.Entities.Query<ExpectedView>(new GetExpected(code));
        if (expected is { Facts.WantsPrompt: true })
            await reports.SendAsync((command, by) => new ExpectedCommands.EndPrompt(code, command, by));
        var (loan, doubt) =
            await finder.FindAsync(id.Tenant, facts, reports.PayerOf(attempt.Row), expected);
        if (await reports.IsEnteredByHandAsync(id.Tenant, facts.Proof))
            doubt = ArrivalDoubt.ReferenceUsed;
        var (today, day) = (await reports.TodayAsync(id.Tenant), await reports.DayAsync(id.Tenant, facts.At));
        await hand.InTurnAsync(loan is null ? null : PlacePurpose.OfLoan(loan.ProjectKey, loan.Key), async () =>
        {
            if (loan is not null && doubt != ArrivalDoubt.ReferenceUsed
                && await alike.IsEnteredAsync(id.Tenant, loan.Key, facts.Proof, facts.Amount, day))
                doubt = ArrivalDoubt.EnteredAlike;
            return await reports.SendAsync((command, by) => doubt is { } why
                ? new ArrivalCommands.LeaveUnmatched(id, command, by, why, loan?.Key)
                : new ArrivalCommands.Assign(id, command, by, new(loan!.Key, loan.ProjectKey, today, day)
                {
                    Guarantee = expected?.Facts.Guarantee,
                }));
        });
        attempt.DueAt = attempt.Now + MobileMoney.RetryAfter;
    }

    private async Task WatchAsync(RailAttempt attempt, ArrivalView arrival, CancellationToken stop)
    {
        var rail = attempt.Rails.Find(one => one.Kind.Name == arrival.Facts.Provider);
        var again = rail?.Provider.Takes(OrderKind.Check) == true && arrival.AskAgainAt is { } at
            ? attempt.Resumed(at)
            : (DateTimeOffset?)null;
        if (IsStopped(attempt, arrival))
        {
            attempt.DueAt = again <= attempt.Now ? attempt.Now + RailAttempt.PauseMax : again;
            return;
        }
        if (attempt.Now >= again + AskedAgainFor && attempt.TriedAt >= again)
            await GiveUpAsync(attempt);
        else if (again is { } since ? attempt.TakeTurn(since) : attempt.IsHurried)
            await CheckAsync(attempt, arrival, stop);
        // A return that an admin has given up may go through after all.
        if (attempt.IsHurried && arrival.Returns > 0 && rail is { IsWorking: true })
            await reports.HearAsync(rail, attempt.Id, OrderKind.Return,
                await rail.Provider.AskAsync(OrderOf(rail, OrderKind.Return, arrival), stop));
    }

    private async Task CheckAsync(RailAttempt attempt, ArrivalView arrival, CancellationToken stop)
    {
        if (attempt.RailOf(arrival.Facts.Provider) is { } rail && rail.Provider.Takes(OrderKind.Check))
            await reports.HearAsync(rail, attempt.Id, OrderKind.Check,
                await rail.Provider.AskAsync(OrderOf(rail, OrderKind.Check, arrival), stop));
    }

    // A payment can be given back only once, so the order is repeated until there is an answer.
    private async Task ReturnAsync(RailAttempt attempt, ArrivalView arrival, CancellationToken stop)
    {
        if (attempt.RailOf(arrival.Facts.Provider) is not { } rail)
            return;
        var order = OrderOf(rail, OrderKind.Return, arrival);
        var news = node.Get<SendingHold>().IsOn || await new RestoreHolds(store).AreOnAsync(rail)
            ? null
            : await rail.Provider.SendAsync(order, stop);
        if (news is null
            || (news.Outcome is RailOutcome.Waiting or RailOutcome.Refused && attempt.Row.TriedAt >= arrival.Since))
        {
            var asked = await rail.Provider.AskAsync(order, stop);
            // A refused repeat says nothing about the first request.
            news = (news?.Outcome, asked.Outcome) switch
            {
                (RailOutcome.Refused, RailOutcome.NotFound) => news!,
                (RailOutcome.Refused, RailOutcome.Waiting or RailOutcome.Unknown) =>
                    news! with { Outcome = RailOutcome.Unknown },
                _ => asked,
            };
        }
        await reports.HearAsync(rail, attempt.Id, OrderKind.Return, news);
    }

    private async Task GiveUpAsync(RailAttempt attempt)
    {
        await reports.SendAsync((command, by) =>
            new ArrivalCommands.HearOfCheck(attempt.Id, command, by, RailOutcome.NotFound, null));
        attempt.DueAt = attempt.Now + MobileMoney.RetryAfter;
    }

    private static bool IsStopped(RailAttempt attempt, ArrivalView arrival) =>
        attempt.RailOf(arrival.Facts.Provider) is { } rail && attempt.Notes.Stops(rail, OrderKind.Check);

    private static RailOrder OrderOf(Rail rail, OrderKind kind, ArrivalView arrival) =>
        rail.OrderOf(kind, arrival.Key, arrival.Facts.Amount, arrival.Returns) with
        {
            Reference = arrival.Facts.Proof,
            Ticket = arrival.Facts.Ticket,
        };
}
