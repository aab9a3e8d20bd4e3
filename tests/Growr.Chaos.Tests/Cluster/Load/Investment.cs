using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>The fund signs one contract with an organization. Then it pays in rounds, and gets a part back.</summary>
internal sealed class Investment(Person fund, Office office, Recorder recorder)
{
    public const string Ledger =
        "ledger { items { fundingKey amount { amount } payment { amount { amount } } arrival { amount { amount } } } }";

    private string? _lender;
    private JsonElement _seen;
    private int _rounds;

    private string Id => $"id: \"{_seen.Text("id")}\"";

    private string Intent => $"intentId: \"{_seen.Text("intentId")}\"";

    private string Hash => $"contractHash: \"{_seen.Text("contractHash")}\"";

    private string Project => $"projectKey: \"{office.Project}\"";

    private static string Today => $"\"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}\"";

    public static IEnumerable<Capital> ItemsOf(JsonElement edge) =>
        from item in edge.All("node.ledger.items")
        let lines = ((string[])["payment.amount.amount", "arrival.amount.amount"])
            .Where(line => item.Find(line) is not null)
        select new Capital(item.Find("fundingKey"), item.Number("amount.amount"), lines.Sum(line => item.Number(line)));

    public Task FindAsync() => office.SlowlyUntilAsync($"the fund finds the project of {office.Id}", async () =>
    {
        var page = await fund.AskAsync($$"""{ networkProjects({{Project}}) { edges { node { organizationDid } } } }""");
        return (_lender = page.Find("edges.0.node.organizationDid")) is not null;
    });

    public async Task GoOnAsync()
    {
        if (_rounds == 0)
            await AgreeAsync();
        var (paid, back) = (1_000 + _rounds, 400 + _rounds);
        await PauseAsync();
        var reference = $"HERON {recorder.Next()}";
        await TellAsync(
            "noteRemotePayment", $"{Id}, amount: {Office.Kes(paid)}, on: {Today}, reference: \"{reference}\"");
        await EnterAsync("fund", paid, reference);
        await PauseAsync();
        var refund = await EnterAsync("refund", back, $"BACK {recorder.Next()}");
        await UntilAsync($"the refund {refund}", () =>
            _seen.All("ledger.items").Any(item => item.Find("fundingKey") == refund));
        await TellAsync(
            "confirmRemoteRefund", $"{Id}, fundingKey: \"{refund}\", amount: {Office.Kes(back)}, on: {Today}");
        _rounds++;
    }

    /// <summary>The investments as the lender has them, once it has all lines of the fund.</summary>
    public async Task<Portfolio> AtLenderAsync()
    {
        await office.SlowlyUntilAsync($"{office.Id} has the lines of the fund", async () =>
        {
            await LookAsync();
            return (await office.Admin.AskAsync("{ investorNotes { edges { node { ledger { lines { id } } } } } }"))
                .All("edges").Sum(edge => edge.All("node.ledger.lines").Count()) >= 2 * _rounds;
        });
        var intents = await office.Admin.AskAsync("{ intents { edges { node { projectKey } } } }");
        var notes = await office.Admin.AskAsync($$"""{ investorNotes { edges { node { {{Ledger}} } } } }""");
        return new(
            [.. intents.All("edges").Select(edge => edge.Text("node.projectKey"))],
            [.. notes.All("edges").SelectMany(ItemsOf)]);
    }

    private async Task AgreeAsync()
    {
        await TellAsync("requestRemoteInvitation", $"organizationDid: \"{_lender}\", {Project}, message: \"Hello\"");
        await ReachAsync("REQUESTED");
        await office.StepAsync(office.Admin, "approveInvestor", Intent, selection: "key: id");
        await ReachAsync("INVITED");
        await TellAsync("acceptRemoteInvitation", $$"""
            {{Id}}, commitment: { amount: {{Office.Kes(900_000)}}, sourceId: "senior", investorAddress: "7788 0012" }
            """);
        await ReachAsync("CONFIRMED");
        await TellAsync("signRemoteContract", $$"""
            {{Id}}, {{Hash}}, {{Office.Password}}, waitsForBackup: false,
            approval: { {{Office.Password}}, reason: "I work alone." }
            """);
        await ReachAsync("SIGNED");
        await office.StepAsync(office.SecondAdmin, "countersignContract", $"{Intent}, {Hash}", selection: "key: id");
    }

    private async Task<string> EnterAsync(string field, int amount, string reference)
    {
        var key = await office.StepAsync(office.Admin, field, $$"""
            {{Project}}, funding: { sourceId: "senior", {{Intent}}, amount: {{Office.Kes(amount)}},
              kind: PRINCIPAL, proof: "{{reference}}", valueDate: {{Today}} }
            """, amount, "row { key }");
        recorder.CapitalDue.Enqueue(new(key, amount, amount));
        return key;
    }

    /// <summary>Rounds become rare, because a lender takes only 100 steps an hour from one investor.</summary>
    private Task PauseAsync() => office.RestAsync(paces: 4 * _rounds * _rounds);

    private Task ReachAsync(string status) =>
        UntilAsync(status, () => _seen.Find("status") == status && _seen.Find("waitingStep") is null);

    private Task UntilAsync(string what, Func<bool> isSo) =>
        office.SlowlyUntilAsync($"the fund sees {what} at {office.Id}", async () =>
        {
            await LookAsync();
            return isSo();
        });

    private async Task TellAsync(string field, string arguments) =>
        See(await fund.ChangeAsync(field, arguments, Shown));

    /// <summary>As an open page does, this makes the fund's node visit the lender.</summary>
    private async Task LookAsync() => See(await fund.AskAsync($$"""{ remoteIntent({{Id}}) { {{Shown}} } }"""));

    private void See(JsonElement intent)
    {
        _seen = intent;
        foreach (var code in intent.All("warnings"))
            recorder.Warnings[new(office.Id, $"{code}")] = true;
        if (intent.Find("refusal") is { } refusal)
            throw new InvalidDataException($"{office.Id} has refused a step of the fund: {refusal}");
    }

    private const string Shown =
        "id status waitingStep warnings refusal { code message } intentId contractHash ledger { items { fundingKey } }";
}
