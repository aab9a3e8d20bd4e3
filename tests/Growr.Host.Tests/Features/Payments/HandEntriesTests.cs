using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Payments;

[Slow, Collection(nameof(WalletHouse))]
public sealed class HandEntriesTests(WalletHouse house) : WatchedTests(house)
{
    private readonly List<string> _steps = [];

    [Fact]
    public async Task An_entry_that_any_guard_refuses_is_not_sent()
    {
        var entries = new HandEntries([new Guard(_steps), new Guard(_steps, Refuses: true)]);
        await RefusedAsync(Codes.Duplicate, entries.EnterAsync(CallOf("new"), Capital, SendAsync));
        Assert.Equal(["checked", "checked"], _steps);
    }

    [Fact]
    public async Task A_repeat_passes_a_guard_that_would_refuse_it_by_now()
    {
        await Office.Gate.DoAsync(Second, "repeated", new Fund(Office.Project, new()
        {
            SourceId = await Office.SourceAsync(FundingNetwork.Bank, "SAT"),
            Amount = Capital.Amount,
            Proof = Capital.Proof,
            ValueDate = await Office.TodayAsync(),
        }));
        await new HandEntries([new Guard(_steps, Refuses: true)]).EnterAsync(CallOf("repeated"), Capital, SendAsync);
        Assert.Equal(["checked", "sent", "entered"], _steps);
    }

    [Theory, InlineData(true, "booked checked sent entered"), InlineData(false, "checked sent entered booked")]
    public async Task An_entry_waits_for_a_booking_only_where_a_guard_takes_turns(bool takesTurns, string order)
    {
        var entries = new HandEntries([new Guard(_steps, TakesTurns: takesTurns)]);
        await await entries.InTurnAsync(Capital.For, () =>
        {
            var entering = entries.EnterAsync(CallOf("waiting"), Capital, SendAsync);
            _steps.Add("booked");
            return Task.FromResult(entering);
        });
        Assert.Equal(order.Split(' '), _steps);
    }

    private HandEntry.Incoming Capital => new(FundingGateway.IdOf(Office.Tenant, Office.Project),
        PlacePurpose.OfSource(Office.Project, "bank"), Office.Of(700), default, "SLIP 9", IsSeparate: false);

    private Call CallOf(string commandId) => new(Office.Gate, Second, default) { ClientId = commandId };

    private Task<bool> SendAsync()
    {
        _steps.Add("sent");
        return Task.FromResult(true);
    }

    private sealed record Guard(List<string> Steps, bool Refuses = false, bool TakesTurns = false) : IEntryGuard
    {
        public Task<RefusedError?> RefusalAsync(Call call, HandEntry entry)
        {
            Steps.Add("checked");
            return Task.FromResult(Refuses ? new RefusedError(Codes.Duplicate, "This money is known.") : null);
        }

        public Task EnteredAsync(Call call, HandEntry entry)
        {
            Steps.Add("entered");
            return Task.CompletedTask;
        }
    }
}
