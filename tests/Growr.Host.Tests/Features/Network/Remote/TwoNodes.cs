using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A lender, and a fund whose node has no organization. The lender can be made to lie.</summary>
public sealed class TwoNodes : IAsyncLifetime, IPeerCalls
{
    private readonly OnDemand _started;

    public TwoNodes() => (Lender, Fund, _started) = (
        new(Clock) { Changed = usual => LenderSettings(usual) }, new(Clock) { Changed = usual => FundSettings(usual) },
        new(StartAsync));

    internal DemoClock Clock { get; } = new(TimeProvider.System.GetUtcNow());

    internal TestNode Lender { get; }

    internal TestNode Fund { get; }

    internal Func<NodeSettings, NodeSettings> FundSettings { get; set; } = usual => usual;

    internal Func<NodeSettings, NodeSettings> LenderSettings { get; set; } = usual => usual;

    internal Office Office { get; private set; } = null!;

    internal Account Operator { get; private set; } = null!;

    internal TimeSpan Round { get; init; } = TimeSpan.FromSeconds(1);

    internal ISigner Signer => Lender.Node.Verifiers.SignerOf(new(Office.Id));

    /// <summary>Answers the method <c>invest</c> in the lender's place, and can ask for the honest answer.</summary>
    internal Func<InvestCall, Func<Task<CallAnswer>>, Task<CallAnswer>>? Instead { get; set; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    /// <summary>A new investor and a new project, at an honest lender.</summary>
    internal async Task<Investment> OfferAsync()
    {
        _started.Wait();
        Instead = null;
        var investor = await Office.InvestorAsync(await Operator.ClientAsync(), () => Fund.Public, Clock);
        return await Office.OfferAsync(investor, VisitAsync);
    }

    internal async Task<TestFund> FundAsync(string policy = "STRICT")
    {
        _started.Wait();
        Instead = null;
        return await TestFund.OpenAsync(await Operator.ClientAsync(), () => Fund.Public, Clock, policy);
    }

    internal async Task<Investment> UpToAsync(Move move) => await (await OfferAsync()).GoAsync(Move.Request, move);

    /// <summary>Makes a regular visit, and returns when it is over.</summary>
    internal Task VisitAsync() => Fund.Gate.Get<RoundJob>().VisitNowAsync(Lender.Did);

    /// <summary>Changes every statement for an investor, and signs it again.</summary>
    internal void Lie(Investment to, Func<Statement, Statement> lie, ISigner? signer = null) => Change(to, answer =>
    {
        if (answer["statements"] is JsonArray and [{ } text])
            answer["statements"] = new JsonArray(lie(Statement.ReadStored((string)text!)).Sign(signer ?? Signer));
    });

    internal void Change(Investment to, Action<JsonNode> change) => Instead = async (call, honest) =>
    {
        var answer = await honest();
        if (call.Investor != to.Seen.Text("investorDid") || answer is not CallAnswer.Value(var json))
            return answer;
        var fields = JsonNode.Parse(json.Span)!;
        change(fields);
        return new CallAnswer.Value(JsonSerializer.SerializeToUtf8Bytes(fields));
    };

    internal async Task RestartAsync(TestNode node, Func<Task> meanwhile)
    {
        await node.StopAsync();
        await meanwhile();
        // An authenticator's code counts once.
        Clock.Advance(TimeSpan.FromMinutes(1));
        await node.StartAsync();
        Lender.Node.Peers!.AnswerWith(this);
    }

    public Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
    {
        return method == "invest" && Instead is { } instead
            && InvestCall.TryRead((string)JsonNode.Parse(json.Span)!["call"]!, out var call)
                ? instead(call, HonestAsync)
                : HonestAsync();

        Task<CallAnswer> HonestAsync() => Lender.Gate.Get<PeerCalls>().AnswerAsync(from, method, json);
    }

    public void Dropped(IPeerLine line) => Lender.Gate.Get<PeerCalls>().Dropped(line);

    public async ValueTask DisposeAsync()
    {
        await Fund.DisposeAsync();
        await Lender.DisposeAsync();
    }

    private async Task StartAsync()
    {
        var joining = TestNetwork.Usual with { Join = [Lender.Address], Trusted = [Lender.Did] };
        await Lender.StartAsync(TestNetwork.Usual with { Trusted = [Fund.Did] });
        Lender.Node.Peers!.AnswerWith(this);
        Office = await Office.OpenAsync(await Lender.OperatorAsync(), () => Lender.Public, Clock);
        await Fund.StartAsync(joining with { VisitEvery = Round });
        Operator = await new Account(() => Fund.Public, "operator@node.example", Clock)
            .SecureAsync(await Fund.OperatorAsync());
    }
}
