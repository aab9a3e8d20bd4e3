using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Growr.Actors.Swarm;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Network;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Ussd;

namespace Growr.Host.Tests.Features.Network.Partners;

/// <summary>
/// A keeper with one partner on its own node and one on another. The clock stands, so no deadline passes by itself.
/// </summary>
public sealed class PartnerNodes : IAsyncLifetime, IPeerCalls
{
    internal TestClock Clock { get; } = new();

    internal Func<NodeSettings, NodeSettings> AtHome { get; init; } = usual => usual;

    internal TextInbox Inbox { get; private set; } = null!;

    internal TestNode Home { get; private set; } = null!;

    internal TestNode Other { get; private set; } = null!;

    internal Lender Keeper { get; private set; } = null!;

    internal Lender Near { get; private set; } = null!;

    internal Lender Far { get; private set; } = null!;

    private (string Method, Func<JsonElement, Task<object>> Change)? Instead { get; set; }

    /// <summary>What the keeper's node has answered to partners, refusals included.</summary>
    internal ConcurrentQueue<string> Answers { get; } = [];

    public async ValueTask InitializeAsync()
    {
        Inbox = await TextInbox.OpenAsync();
        Home = new(Clock) { Changed = usual => AtHome(WithPhones(usual)) };
        Other = new(Clock) { Changed = WithPhones };
        await Home.StartAsync(TestNetwork.Usual with { Trusted = [Other.Did] });
        Home.Node.Peers!.AnswerWith(this);
        await Other.StartAsync(TestNetwork.Trusting(Home.Node));
        (Keeper, Near, Far) = (await FoundAsync(Home), await FoundAsync(Home), await FoundAsync(Other));
        await Keeper.DoAsync(new ListOrganization());
        await Far.DoAsync(new ListOrganization());
        await Wait.UntilAsync(async () =>
        {
            await Home.Node.AdvanceAsync(TestNetwork.Usual.VisitEvery);
            await Other.Node.IdleAsync();
            return await Home.Gate.Get<KnownOrganizations>().FindAsync(Far.Did) is not null
                && await Other.Gate.Get<KnownOrganizations>().FindAsync(Keeper.Did) is not null;
        });
        await Keeper.PartnerWithAsync(Near);
        await Keeper.PartnerWithAsync(Far);
    }

    internal Task<Lender> FoundAsync(TestNode on) => Partnering.FoundAsync(on.Gate, Inbox.CodeAsync);

    /// <summary>Changes the keeper's honest answers to one method, until the result is disposed.</summary>
    internal IDisposable Change(string method, Func<JsonElement, Task<object>> change)
    {
        Instead = (method, change);
        return new Honesty(this);
    }

    public async Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
    {
        var answer = await Home.Gate.Get<PeerCalls>().AnswerAsync(from, method, json);
        if (method is "present" or "debts")
            Answers.Enqueue(answer is CallAnswer.Value(var text) ? Encoding.UTF8.GetString(text.Span) : $"{answer}");
        return Instead is var (changed, change) && changed == method && answer is CallAnswer.Value(var honest)
            ? new CallAnswer.Value(JsonSerializer.SerializeToUtf8Bytes(await change(JsonElement.Parse(honest.Span))))
            : answer;
    }

    public async ValueTask DisposeAsync()
    {
        await Other.DisposeAsync();
        await Home.DisposeAsync();
        await Inbox.DisposeAsync();
    }

    private NodeSettings WithPhones(NodeSettings usual) => usual
        .With(new UssdSettings { Doors = [("africastalking", Handset.Secret)], AnswerWithin = TimeSpan.FromMinutes(1) })
        .With(new DeliverySettings(null, new(Inbox.Url, null) { SendsNews = true }));

    private sealed class Honesty(PartnerNodes nodes) : IDisposable
    {
        public void Dispose() => nodes.Instead = null;
    }
}
