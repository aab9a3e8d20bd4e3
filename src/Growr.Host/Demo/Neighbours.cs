using Growr.Features.Accounts;
using Growr.Features.Ledgers;

namespace Growr.Host.Demo;

/// <summary>The two lenders that make a served demo a marketplace. They meet on the third of each month.</summary>
/// <param name="host">The lender whose node and calendar they share.</param>
/// <param name="investor">Has capital at both.</param>
/// <param name="firstMeeting">The day on which they take its capital.</param>
/// <param name="older">One that was founded before that day.</param>
internal sealed class Neighbours(Stage host, IDemoInvestor investor, DateOnly firstMeeting, Neighbour? older = null)
{
    private readonly List<Neighbour> _lenders = [];
    private DateOnly _nextMeeting = firstMeeting;

    /// <summary>The cheapest lender, whose only admin decides alone.</summary>
    public Stage Sole => _lenders.Single(lender => lender.Plan == NeighbourPlan.Tailors).Stage;

    /// <summary>Returns that admin, whom visitors can become.</summary>
    public Task<User> OpenOfficeAsync(string password) => new Staff(Sole, password).HireAdminAsync("Ruth Awuor");

    /// <summary>Holds their meeting, if one comes before a day to which the host is about to go.</summary>
    /// <param name="day">The host's next day.</param>
    /// <param name="isLast">True if the calendar stops on that day. One lender then leaves its investor unpaid.</param>
    public async Task MeetBeforeAsync(DateOnly day, bool isLast = false)
    {
        if (day <= _nextMeeting) return;
        if (_lenders is []) await OpenAsync();
        else await MeetAsync(isLast);
        _nextMeeting = _nextMeeting.AddMonths(1);
    }

    /// <summary>Brings their business dates to the host's day, and lets the node warn of what is overdue.</summary>
    public async Task CatchUpAsync()
    {
        foreach (var lender in _lenders)
        {
            await lender.Stage.TurnToAsync(host.Today);
            await host.Get<WarningJob>().RunNowAsync(lender.Stage.Tenant);
        }
    }

    private async Task OpenAsync()
    {
        await host.TurnToAsync(_nextMeeting);
        foreach (var plan in NeighbourPlan.All)
        {
            var lender = older?.Plan == plan ? older : await Neighbour.OpenAsync(plan, host.Node, host.Clock);
            if (lender == older) await older.Stage.TurnToAsync(_nextMeeting);
            await lender.TakeCapitalAsync(investor);
            await lender.LendAsync();
            _lenders.Add(lender);
        }
    }

    private async Task MeetAsync(bool isLast)
    {
        foreach (var lender in _lenders)
        {
            await lender.Stage.TurnToAsync(_nextMeeting);
            await lender.CollectAsync();
            await lender.LendAsync();
            if (!isLast || lender.Plan != NeighbourPlan.Fishers) await lender.PayInvestorAsync(investor);
        }
    }
}
