using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>The steps of an investment of 5,000, in their order.</summary>
public enum Move { Request, Approve, Accept, Sign, Countersign, Fund, RepayPart, RepayRest }

/// <summary>One investment between two nodes, as both sides take its steps over the API.</summary>
internal sealed record Investment(Office Office, Account Investor, string Lender, string Project)
{
    public const string Message = "We lend to dairy farmers.";
    public const string Address = "Heron Fund, account 7788 0012";

    /// <summary>What the investor's node last showed.</summary>
    public JsonElement Seen { get; private set; }

    public string Source { get; init; } = "own";

    public DateOnly ValueDate { get; init; } = new(2025, 6, 2);

    public string Id => Seen.Text("id")!;

    public IEnumerable<string?> Warnings => Seen.GetProperty("warnings").EnumerateArray().Select(one => $"{one}");

    public string? Refusal => Seen.GetProperty("refusal").Text("code");

    public string Asking => $"organizationDid: \"{Lender}\", projectKey: \"{Project}\", message: \"{Message}\"";

    public string Leaving => $"id: \"{Id}\", reason: \"Not this year.\"";

    public static bool IsInvestors(Move move) => move is Move.Request or Move.Accept or Move.Sign;

    public string Accepting(int amount = 5000) => $$"""
        id: "{{Id}}", commitment: { amount: {{Office.Kes(amount)}}, sourceId: "{{Source}}",
          investorAddress: "{{Address}}" }
        """;

    public string Signing(string password = ApiClient.Password) => $"id: \"{Id}\", {Hash}, password: \"{password}\"";

    /// <summary>Takes some steps, and waits after each until the investor sees it.</summary>
    public async Task<Investment> GoAsync(Move from, Move to)
    {
        for (var move = from; move <= to; move++)
        {
            await TakeAsync(move);
            await ArrivesAsync(move);
        }
        return this;
    }

    public Task<JsonElement> TakeAsync(Move move, string? command = null) => move switch
    {
        Move.Request => Investor.DoAsync("requestRemoteInvitation", Asking, $"{{ {Fields} }}", command),
        Move.Approve => Office.Admin.DoAsync("approveInvestor", Intent),
        Move.Accept => Investor.DoAsync("acceptRemoteInvitation", Accepting(), command: command),
        Move.Sign => Investor.DoAsync("signRemoteContract", Signing(), command: command),
        Move.Countersign => Office.Admin.DoAsync("countersignContract", $"{Intent}, {Hash}"),
        Move.Fund => PayAsync("fund", 5000),
        _ => PayAsync("refund", move == Move.RepayPart ? 2000 : 3000),
    };

    public Task ArrivesAsync(Move move) => UntilAsync(async () =>
        Seen.Text("status") == StatusAfter(move) && Seen.Text("waitingStep") is null && move switch
        {
            // The status does not change, so the look before the contract may be from before the signature.
            Move.Countersign =>
                (await ContractAsync()).GetProperty("signatures").GetArrayLength() == 2 && await LookAsync(),
            Move.Fund => Seen.GetProperty("receipts").GetArrayLength() > 0,
            Move.RepayPart => Seen.GetProperty("repaidPrincipal").Text("amount") == "2000.00",
            _ => true,
        });

    public Task WarnsAsync(params string[] codes) => UntilAsync(() => Warnings.SequenceEqual(codes));

    public Task UntilAsync(Func<bool> isSo) => UntilAsync(() => Task.FromResult(isSo()));

    public Task UntilAsync(Func<Task<bool>> isSo) =>
        Wait.UntilAsync(async () => await LookAsync() && await isSo(), () => $"The investor sees {Seen}");

    public async Task<bool> LookAsync()
    {
        Seen = (await Investor.ListAsync("remoteIntents(refresh: true)", Fields))
            .Find(one => one.Text("projectKey") == Project);
        return Seen.ValueKind == JsonValueKind.Object;
    }

    public Task<JsonElement> ContractAsync() =>
        Investor.AskAsync($"remoteContract(id: \"{Id}\") {{ hash signatures }}");

    public Task<List<JsonElement>> AtLenderAsync() =>
        Office.Admin.ListAsync($"intents(projectKey: \"{Project}\")", "status investor history { status }");

    public async Task<bool> IsStoredAsync(Move move) =>
        await AtLenderAsync() is [.., var last] && last.Text("status") == StatusAfter(move);

    /// <summary>Asserts that both sides have each step and each payment exactly once.</summary>
    public async Task IsSettledOnceAsync()
    {
        var history = Assert.Single(await AtLenderAsync()).GetProperty("history");
        Assert.Equal(["REQUESTED", "INVITED", "CONFIRMED", "SIGNED", "FUNDED", "SETTLED"],
            history.EnumerateArray().Select(one => one.Text("status")));
        await UntilAsync(async () => (await FlowsAsync()).Count >= 3);
        Assert.Equal(["-5000.00", "2000.00", "3000.00"], await FlowsAsync());
        Assert.Single(Seen.GetProperty("receipts").EnumerateArray());
        await ConfirmAsync();
        Assert.Empty(Warnings);
        Assert.Null(Refusal);
    }

    /// <summary>The investor confirms each refund that is only stated.</summary>
    public async Task ConfirmAsync()
    {
        var intent = await Investor.AskAsync(
            $"remoteIntent(id: \"{Id}\") {{ ledger {{ items {{ state fundingKey on amount {{ amount }} }} }} }}");
        foreach (var item in intent.GetProperty("ledger").GetProperty("items").EnumerateArray())
            if (item.Text("state") == "STATED")
                await Investor.DoAsync("confirmRemoteRefund", $$"""
                    id: "{{Id}}", fundingKey: "{{item.Text("fundingKey")}}", on: "{{item.Text("on")}}",
                    amount: { amount: "{{item.GetProperty("amount").Text("amount")}}", currency: "KES" }
                    """);
        await LookAsync();
    }

    public async Task<List<string>> FlowsAsync() =>
    [
        .. (await Investor.ListAsync("cashFlows(network: true)", "projectKey amount { amount }"))
            .Where(one => one.Text("projectKey") == Project)
            .Select(one => one.GetProperty("amount").Text("amount")!).Order(StringComparer.Ordinal),
    ];

    public Task<JsonElement> PayAsync(string way, int amount, string? proof = null) => Office.PostAsync(way, Project, $$"""
        funding: { sourceId: "{{Source}}", amount: {{Office.Kes(amount)}}, {{Intent}},
          kind: PRINCIPAL, proof: "{{proof ?? Ids.NewRandom()}}", valueDate: "{{ValueDate.ToString("O")}}" }
        """);

    private string Intent => $"intentId: \"{Seen.Text("intentId")}\"";

    private string Hash => $"contractHash: \"{Seen.Text("contractHash")}\"";

    private static string StatusAfter(Move move) =>
        ((string[])["REQUESTED", "INVITED", "CONFIRMED", "SIGNED", "SIGNED", "FUNDED", "FUNDED", "SETTLED"])[(int)move];

    private const string Fields = "status waitingStep warnings refusal { code message } id projectKey investorDid "
        + "intentId contractHash payTo { bank { account } } repaidPrincipal { amount } heardAt receipts";
}
