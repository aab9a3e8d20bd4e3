using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>What the node does about money that has arrived: check it, find its loan, give it back.</summary>
internal sealed class ArrivalErrands(GrowrNode node, AccountsStore store, RailReports reports, LoanFinder finder)
{
    private static readonly TimeSpan CheckedWithin = TimeSpan.FromHours(1);
    private static readonly TimeSpan AskedAgainFor = TimeSpan.FromDays(6);

    public async Task RunAsync(Errand errand, CancellationToken stop)
    {
        // Watched money has errands of its own.
        if (await node.Entities.Query<ArrivalView>(new GetArrival(errand.Id)) is not { Facts.Rail: null } arrival)
            return;
        errand.IsKnown = true;
        // The loan may still refuse it, and then the office must find it in its list at once.
        errand.IsListed = IsListed(arrival) || (errand.Row.IsListed && arrival.Status == ArrivalStatus.Booking);
        errand.NeedsPayer = errand.IsListed || arrival.Status is ArrivalStatus.Seen or ArrivalStatus.Booking;
        switch (arrival.Status)
        {
            case ArrivalStatus.Seen:
                await MatchAsync(errand, arrival);
                break;
            case ArrivalStatus.Unchecked or ArrivalStatus.Returning when IsStopped(errand, arrival):
                errand.PutOff(Errand.PauseMax);
                break;
            case ArrivalStatus.Unchecked when errand.Now >= errand.Resumed(arrival.Since) + CheckedWithin
                || errand.RailOf(arrival.Facts.Provider)?.Provider.Takes(OrderKind.Check) != true:
                await GiveUpAsync(errand);
                break;
            case ArrivalStatus.Unchecked when errand.TakeTurn(errand.Resumed(arrival.Since)):
                await CheckAsync(errand, arrival, stop);
                break;
            case ArrivalStatus.Returning when errand.TakeTurn(errand.Resumed(arrival.Since)):
                await ReturnAsync(errand, arrival, stop);
                break;
            case ArrivalStatus.Booked when arrival.PaymentKey is { } key
                && await node.Payments.Find(errand.Id.Tenant, key) is { Status: PaymentStatus.Reversed }:
                await reports.SendAsync((command, by) => new ArrivalCommands.Unbook(errand.Id, command, by, key));
                errand.DueAt = errand.Now + MobileMoney.RetryAfter;
                break;
            case not (ArrivalStatus.Unchecked or ArrivalStatus.Returning or ArrivalStatus.Booking):
                await WatchAsync(errand, arrival, stop);
                break;
        }
    }

    public static bool IsListed(ArrivalView arrival) =>
        arrival.Doubt is not null || arrival.Status is ArrivalStatus.Unchecked or ArrivalStatus.Returning;

    private async Task MatchAsync(Errand errand, ArrivalView arrival)
    {
        var (id, facts) = (errand.Id, arrival.Facts);
        var code = facts.Code is null ? default : Expected.IdOf(id.Tenant, facts.Code);
        var expected = facts.Code is null ? null : await node.Entities.Query<ExpectedView>(new GetExpected(code));
        if (expected is { Facts.WantsPrompt: true })
            await reports.SendAsync((command, by) => new ExpectedCommands.EndPrompt(code, command, by));
        var (loan, doubt) =
            await finder.FindAsync(id.Tenant, facts, reports.PayerOf(errand.Row), expected);
        if (await reports.IsEnteredByHandAsync(id.Tenant, facts.Proof))
            doubt = ArrivalDoubt.ReferenceUsed;
        var (today, day) = (await reports.TodayAsync(id.Tenant), await reports.DayAsync(id.Tenant, facts.At));
        await reports.SendAsync((command, by) => doubt is { } why
            ? new ArrivalCommands.LeaveUnmatched(id, command, by, why, loan?.Key)
            : new ArrivalCommands.Assign(id, command, by, new(loan!.Key, loan.ProjectKey, today, day)));
        errand.DueAt = errand.Now + MobileMoney.RetryAfter;
    }

    private async Task WatchAsync(Errand errand, ArrivalView arrival, CancellationToken stop)
    {
        var rail = errand.Rails.Find(one => one.Kind.Name == arrival.Facts.Provider);
        var again = rail?.Provider.Takes(OrderKind.Check) == true && arrival.AskAgainAt is { } at
            ? errand.Resumed(at)
            : (DateTimeOffset?)null;
        if (IsStopped(errand, arrival))
        {
            errand.DueAt = again <= errand.Now ? errand.Now + Errand.PauseMax : again;
            return;
        }
        if (errand.Now >= again + AskedAgainFor && errand.TriedAt >= again)
            await GiveUpAsync(errand);
        else if (again is { } since ? errand.TakeTurn(since) : errand.IsHurried)
            await CheckAsync(errand, arrival, stop);
        // A return that an admin has given up may go through after all.
        if (errand.IsHurried && arrival.Returns > 0 && rail is { IsWorking: true })
            await reports.HearAsync(rail, errand.Id, OrderKind.Return,
                await rail.Provider.AskAsync(OrderOf(rail, OrderKind.Return, arrival), stop));
    }

    private async Task CheckAsync(Errand errand, ArrivalView arrival, CancellationToken stop)
    {
        if (errand.RailOf(arrival.Facts.Provider) is { } rail && rail.Provider.Takes(OrderKind.Check))
            await reports.HearAsync(rail, errand.Id, OrderKind.Check,
                await rail.Provider.AskAsync(OrderOf(rail, OrderKind.Check, arrival), stop));
    }

    // A payment can be given back only once, so the order is repeated until there is an answer.
    private async Task ReturnAsync(Errand errand, ArrivalView arrival, CancellationToken stop)
    {
        if (errand.RailOf(arrival.Facts.Provider) is not { } rail)
            return;
        var order = OrderOf(rail, OrderKind.Return, arrival);
        var news = await new RestoreHolds(store).AreOnAsync(rail)
            ? null
            : await rail.Provider.SendAsync(order, stop);
        if (news is null
            || (news.Outcome is RailOutcome.Waiting or RailOutcome.Refused && errand.Row.TriedAt >= arrival.Since))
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
        await reports.HearAsync(rail, errand.Id, OrderKind.Return, news);
    }

    private async Task GiveUpAsync(Errand errand)
    {
        await reports.SendAsync((command, by) =>
            new ArrivalCommands.HearOfCheck(errand.Id, command, by, RailOutcome.NotFound, null));
        errand.DueAt = errand.Now + MobileMoney.RetryAfter;
    }

    private static bool IsStopped(Errand errand, ArrivalView arrival) =>
        errand.RailOf(arrival.Facts.Provider) is { } rail && errand.Notes.Stops(rail, OrderKind.Check);

    private static RailOrder OrderOf(Rail rail, OrderKind kind, ArrivalView arrival) =>
        rail.OrderOf(kind, arrival.Key, arrival.Facts.Amount, arrival.Returns) with
        {
            Reference = arrival.Facts.Proof,
            Ticket = arrival.Facts.Ticket,
        };
}
