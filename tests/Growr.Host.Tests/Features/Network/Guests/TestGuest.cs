using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Guests;

/// <summary>An investor who calls a lender as another program would: with a key and a connection.</summary>
internal sealed record TestGuest(LendingHouse House, IPeerLine Line, PublicKey Peer, string Organization)
{
    public Ed25519Signer Key { get; init; } = NewKey();

    public string Did => Key.Did();

    public static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<TestGuest> OfAsync(LendingHouse house, IPeerNetwork peers, GrowrNode? at = null)
    {
        var did = house.Node.Verifiers.SignerOf(new(house.Organization)).Did();
        await Wait.UntilAsync(async () => await house.Gate.Get<OwnOrganizations>().FindAsync(did) is not null);
        return new(house, await peers.DialAsync((at ?? house.Node).Endpoint, Stop), peers.OwnKey, did);
    }

    /// <summary>Another investor on the same connection.</summary>
    public TestGuest Another() => this with { Key = NewKey() };

    public async Task<JsonObject> CallAsync(InvestAction action, object arguments, string? command = null)
    {
        var call = new InvestCall(Did, Organization, Peer, action, new(command ?? Ids.NewRandom()),
            JsonSerializer.SerializeToNode(arguments)!.AsObject());
        var request = JsonSerializer.SerializeToUtf8Bytes(new { call = call.Sign(Key) });
        var answer = await Line.CallAsync("invest", request, Stop);
        return answer is CallAnswer.Refused(var refusal)
            ? throw new RefusedError(refusal)
            : JsonNode.Parse(Assert.IsType<CallAnswer.Value>(answer).Json.Span)!.AsObject();
    }

    /// <summary>For an investor with one project.</summary>
    public async Task<Statement> StepAsync(InvestAction action, object arguments, string? command = null)
    {
        var text = Assert.Single((await CallAsync(action, arguments, command))["statements"]!.AsArray());
        Assert.True(Statement.TryRead((string)text!, out var statement));
        Assert.Equal((Organization, Did), (statement.Organization, statement.Investor));
        return statement;
    }

    public Task<Statement> StatementAsync() => StepAsync(InvestAction.Statements, new { });

    public Task<Statement> AskAsync(string projectKey, string? command = null, string contact = "desk@heron.example") =>
        StepAsync(InvestAction.RequestInvitation,
            new { projectKey, message = "We lend to farmers.", name = "Heron Fund", contact }, command);

    public Task<Statement> AcceptAsync(string intentId, string? command = null) =>
        StepAsync(InvestAction.AcceptInvitation, new { intentId, commitment = Deals.Commitment(did: Did) }, command);

    public async Task<Statement> SignAsync(string intentId, string? command = null)
    {
        var contract = await CallAsync(InvestAction.GetContract, new { intentId });
        var signature = DetachedJws.Sign(Convert.FromBase64String((string)contract["content"]!), House.Node.Now, Key);
        return await StepAsync(
            InvestAction.SignContract, new { intentId, contractHash = contract["hash"], signature }, command);
    }

    /// <returns>The ID of the intent.</returns>
    public async Task<string> InvitedAsync(string project) => LendingHouse.TextOf(
        await House.Admin.DataAsync(Invitation(project, Did)), "inviteInvestor", "intent", "id");

    /// <returns>The ID of the intent.</returns>
    public async Task<string> FundedAsync(string project)
    {
        var intent = await InvitedAsync(project);
        await AcceptAsync(intent);
        await SignAsync(intent);
        await House.PayInAsync(project, intent);
        return intent;
    }

    public async Task<CoreKey> FollowAsync(string projectKey)
    {
        var answer = await CallAsync(InvestAction.FollowLoans, new { projectKey });
        Assert.True(CoreKey.TryParse((string?)answer["book"], out var book) && (int)answer["length"]! >= 2);
        return book;
    }

    public static string Invitation(string project, string did) =>
        Mutation("inviteInvestor", $"""projectKey: "{project}", investorDid: "{did}" """, "intent { id }");

    public static string Mutation(string name, string arguments, string fields = "__typename") =>
        $$"""mutation { {{name}}(commandId: "{{Ids.NewRandom()}}", {{arguments}}) { {{fields}} } }""";

    public static async Task<string> CodeAsync(Func<Task> refused) =>
        (await Assert.ThrowsAsync<RefusedError>(refused)).Refusal.Code;

    private static Ed25519Signer NewKey() => new(KeyPair.FromSeed(RandomNumberGenerator.GetBytes(32)));
}
