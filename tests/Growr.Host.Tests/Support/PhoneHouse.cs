using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Ussd;

namespace Growr.Host.Tests.Support;

/// <summary>
/// A cooperative with USSD, text messages and M-Pesa, on a clock that stands until the test turns it.
/// </summary>
public class PhoneHouse : IAsyncLifetime
{
    internal PortalNode Portal { get; private set; } = null!;
    internal TextInbox Inbox { get; private set; } = null!;
    internal MomoSim Sim { get; private set; } = null!;
    internal Lender Lender { get; private set; } = null!;
    internal RailView Rail { get; private set; } = null!;
    internal Func<NodeSettings, NodeSettings> Changed { get; init; } = usual => usual;

    /// <summary>Null for a cooperative that has only cash, and so needs no simulator.</summary>
    internal ProviderKind? Provider { get; init; } = Daraja.Kind;

    internal Gate Gate => Portal.Api.Gate;

    public async ValueTask InitializeAsync()
    {
        Inbox = await TextInbox.OpenAsync();
        Portal = await StartPortalAsync(Changed);
        Lender = await Lender.FoundAsync(Portal.Api.Gate, Inbox.CodeAsync);
        if (Provider is null)
            return;
        Sim = await MomoSim.StartAsync();
        // A callback that the simulator has given up would count as finished while the node still handles it.
        await Sim.ModeAsync(new { patienceMs = Wait.Patience.TotalMilliseconds });
        await ConnectAsync();
    }

    /// <summary>Ends the node, and goes on with one in another folder. Provider and phones stay.</summary>
    internal async Task MoveAsync(string folder)
    {
        await Portal.DisposeAsync();
        Portal = await StartPortalAsync(usual => usual with { DataFolder = folder });
        Lender = new(Portal.Api.Gate, Lender.Tenant);
    }

    internal async Task RestartAsync(TimeSpan downtime)
    {
        await Portal.RestartAsync(() => Portal.Clock.Advance(downtime));
        Lender = new(Portal.Api.Gate, Lender.Tenant);
        await IdleAsync();
    }

    internal async Task ConnectAsync() => Rail = await Lender.ConnectAsync(
        Provider!, Sim.Url, Provider == Daraja.Kind ? MomoSim.MpesaSettings : MomoSim.MomoSettings);

    private Task<PortalNode> StartPortalAsync(Func<NodeSettings, NodeSettings> changed) =>
        PortalNode.StartAsync(usual => changed((usual with { AsksLoopback = true })
            .With(new UssdSettings
            {
                Doors = [.. ((string[])["africastalking", "hubtel", "hollatags"]).Select(one => (one, Handset.Secret))],
                AnswerWithin = TimeSpan.FromMinutes(1),
            })
            .With(new DeliverySettings(null, new(Inbox.Url, null) { SendsNews = true, ReplySecret = Handset.Secret })
            {
                DialCode = "*384*77#",
            })), clock: new TestClock());

    /// <summary>Also of a house that has not come up whole.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var part in ((IAsyncDisposable?[])[Portal, Sim, Inbox]).OfType<IAsyncDisposable>())
            await part.DisposeAsync();
    }

    internal static async Task<PhoneHouse> StartAsync(PhoneHouse? house = null)
    {
        house ??= new();
        try
        {
            await house.InitializeAsync();
            return house;
        }
        catch
        {
            await house.DisposeAsync();
            throw;
        }
    }

    internal Handset Phone(Member member) => new(Portal.Pages, member.Phone);

    /// <summary>A dialogue in which the PIN was entered.</summary>
    internal async Task<Handset> DialAsync(Member member, params string[] answers)
    {
        var phone = Phone(member);
        await phone.TypeAsync([Lender.Pin, .. answers]);
        return phone;
    }

    /// <summary>Somebody pays to the paybill.</summary>
    /// <returns>The provider's ID of it.</returns>
    internal async Task<string> PayAsync(object payment) =>
        (await Sim.PayAsync(payment)).GetProperty("id").GetString()!;

    internal async Task<List<JsonElement>> SimsAsync(string list) =>
        [.. (await Sim.StateAsync()).GetProperty(list).EnumerateArray()];

    /// <summary>Ends when neither the node nor the provider has anything left to do at the present time.</summary>
    internal async Task IdleAsync()
    {
        do
            await Portal.Node.IdleAsync();
        while (Provider is not null && await Sim.FinishCallbacksAsync());
    }

    /// <summary>
    /// Asserts that something holds when all is idle. With a number of seconds, time goes on in such steps until it
    /// holds, and the number of steps does not depend on the machine.
    /// </summary>
    internal async Task<T> UntilAsync<T>(Func<Task<T?>> read, Func<T, bool> holds, int seconds = 0) where T : class
    {
        for (var steps = 0; ; steps++)
        {
            await IdleAsync();
            var found = await read();
            if (found is not null && holds(found))
                return found;
            Assert.True(seconds > 0 && steps < 200, $"It stays {JsonSerializer.Serialize(found)} {Portal.Log}");
            Portal.Clock.Advance(TimeSpan.FromSeconds(seconds));
        }
    }

    internal Task<ArrivedMoney> ArrivalAsync(string proof, ArrivalStatus status, int seconds = 0) =>
        UntilAsync(() => Lender.AskAsync(new FindArrival(Provider!.Name, proof)), one => one.Status == status, seconds);

    internal Task<SentMoney> PayoutAsync(PaymentKey key, Func<SentMoney, bool> holds, int seconds = 0) =>
        UntilAsync(() => Lender.AskAsync(new FindPayout(key)), holds, seconds);

    /// <summary>Asserts that the node has had a turn with the provider about a payout.</summary>
    internal Task TriedAsync(PaymentKey key, DateTimeOffset since) => UntilAsync(
        async () => await Gate.Get<MobileMoney>().ListedAsync(Lender.Tenant, EntityKinds.Payouts),
        rows => rows.Exists(row => row.Key == key.Value && row.TriedAt >= since));

    /// <summary>Has the node pay out a signed loan, and waits until the payment counts or has failed.</summary>
    internal async Task<SentMoney> PayOutAsync(LoanKey loan, int seconds = 0)
    {
        var key = (await Lender.DoAsync(new AddDisbursement(loan))).Key;
        await Lender.DoAsync(new SendPayout(key), Lender.SecondAdmin);
        await UntilAsync(() => Lender.AskAsync(new GetPayment(key)),
            one => one is { Status: not PaymentStatus.Pending, Stage: PaymentStage.Idle }, seconds);
        return (await Lender.AskAsync(new FindPayout(key)))!;
    }

    internal async Task PassAsync(TimeSpan time)
    {
        await IdleAsync();
        Portal.Clock.Advance(time);
        await IdleAsync();
    }

    /// <summary>The gateway refuses the texts of two steps, and takes what still waits ten minutes later.</summary>
    internal async Task OutageAsync(Func<Task> first, Func<Task> second)
    {
        await IdleAsync();
        Inbox.IsAway = true;
        await first();
        await IdleAsync();
        await second();
        await IdleAsync();
        Inbox.IsAway = false;
        await PassAsync(TimeSpan.FromMinutes(10));
    }

    /// <summary>The next text message to somebody that has these words; earlier ones are passed over.</summary>
    internal async Task<string> TextAsync(Member member, string words)
    {
        while (true)
            if (await Inbox.NextAsync(member.Phone) is var text && text.Contains(words, StringComparison.Ordinal))
                return text;
    }
}

/// <summary>The same cooperative without mobile money.</summary>
public sealed class CashPhoneHouse : PhoneHouse
{
    public CashPhoneHouse() => Provider = null;
}
