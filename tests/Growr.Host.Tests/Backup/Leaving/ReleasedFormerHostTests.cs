using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Jose;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>A lender moves under 1.5.0, and its former host goes on running its old copy.</summary>
[Slow, Requires(Need.Build)]
public sealed class ReleasedFormerHostTests : IDisposable
{
    private static readonly TimeProvider Clock = TimeProvider.System;

    private readonly TestFolder _folder = new();
    private string _program = "";
    private int _phones;

    [Fact]
    public async Task What_the_former_host_signs_counts_under_1_5_0_and_no_longer_after_the_upgrade()
    {
        _program = await ReleasedProgram.FindAsync(ReleasedProgram.LastOfVersion1);
        await using NodeProcess former = Node("former"), next = Node("next"), other = Node("other");
        await other.StartAsync();
        string[] joined = ["--join", $"127.0.0.1:{other.Port}", "--trust", other.Did];
        var host = former;
        await former.StartAsync(joined);
        var otherOperator = await other.OperatorAsync();
        var lender = await OpenAsync(await former.OperatorAsync(), () => host.Public);
        var partner = await OpenAsync(otherOperator, () => other.Public);
        var entry = (await lender.Office.PostAsync("fund", lender.Project, $$"""
            funding: { sourceId: "own", amount: {{Office.Kes(5_000)}}, proof: "BANK1", valueDate: "2026-01-12" }
            """)).GetProperty("row").Text("key");
        var receipt = (await lender.Admin.AskAsync($"getReceipt(fundingKey: \"{entry}\") {{ receipt }}"))
            .Text("receipt")!;
        List<Held> genuine = [await IssueAsync(lender, former)];
        await former.KillAsync();
        await former.StartAsync([.. joined, "--public-url", former.Url]);
        genuine.Add(await IssueAsync(lender, former));

        using var secret = KeyStore.Open(former.Data, mayCreate: false);
        var keys = new FormerKeys(secret, new(lender.Office.Id));
        var did = $"organizationDid: \"{keys.Key.Did()}\"";
        await TrustAsync(former);
        var (office, kinds) = (await partner.Admin.ClientAsync(), $"categories: [\"{FormerKeys.Category}\"]");
        await Wait.ForAsync(
            () => office.AskAsync(Account.Mutation("setPartner", $"{did}, {kinds}", "{ url isIssuerUnproven }")),
            set => $"{set}".Contains("localhost", StringComparison.Ordinal)
                && $"{set}".Contains("false", StringComparison.Ordinal));

        await RunAsync("backup", "--data", former.Data, "--organization", lender.Office.Id, "--to", In("copy"));
        await RunAsync("restore", In("copy"), "--data", next.Data);
        await (host = next).StartAsync([.. joined, "--public-url", next.Url]);
        await lender.Admin.NextCodeAsync();
        genuine.Add(await IssueAsync(lender, next));
        await TrustAsync(next);
        await Wait.UntilAsync(async () => !(await otherOperator.AskAsync(Account.Mutation(
            "acceptNewHost", $"{did}, nodeDid: \"{next.Did}\"", "{ did }"))).TryGetProperty("errors", out _));
        await partner.Admin.DoAsync("setTrustedIssuer",
            $$"""issuer: { did: "{{genuine[2].Issuer}}", {{kinds}}, level: LOCAL }""");
        var forged = genuine.Zip([$"{former.Url}/*/1", $"{former.Url}/*/2", $"{next.Url}/*/2"], (real, list) =>
            keys.Backdated(real.Issuer, list.Replace("*", $"status-lists/{lender.Office.Id}"), Clock.GetUtcNow()))
            .ToList();
        var partnerDid = (await partner.Admin.AskAsync("myOrganizations { did }"))[0].Text("did")!;

        Assert.Equal(Trial("ok ok ok", debts: "told", receipt: true), await TryAsync());

        _program = Path.Combine(AppContext.BaseDirectory, "growr");
        foreach (var node in (NodeProcess[])[next, other])
        {
            await node.KillAsync();
            await node.StartAsync();
        }
        // The partner has heard of the move from the upgraded host.
        await Wait.UntilAsync(async () => await VerdictAsync(partner, forged[0]) != "ok");

        Assert.Equal(Trial("NotIssued NotIssued NotIssued", Codes.Forbidden, receipt: false), await TryAsync());
        await Wait.ForAsync(() => partner.Admin.AskAsync("partners { isIssuerUnproven }"),
            partners => !$"{partners}".Contains("true", StringComparison.Ordinal));
        // The entries of 1.5.0 cover the claims only of a whole credential.
        var member = await next.Public.SignedInAsync("loginByPhone", $"{PhoneOf(3)}, pin: \"{ApiClient.Pin}\"");
        Assert.Equal(Codes.VcInvalid, await member.CodeAsync(
            Account.Mutation("getVC", $"credential: \"{keys.Altered(genuine[1], "PROBATION").Text}\"", "{ id }")));
        await member.DataAsync(Account.Mutation("rotateHolderKey", "givesUp: false", "{ did }"));
        Assert.Equal("Superseded", await VerdictAsync(partner, genuine[1]));

        Task TrustAsync(NodeProcess node) => otherOperator.DataAsync(
            Account.Mutation("setNodeTrust", $"did: \"{node.Did}\", trust: TRUSTED", "{ did }"));

        async Task<string> TryAsync() => $"""
            forged at the lender: {await VerdictsAsync(lender, forged)}
            forged at the partner: {await VerdictsAsync(partner, forged)}
            genuine at the lender: {await VerdictsAsync(lender, genuine)}
            genuine at the partner: {await VerdictsAsync(partner, genuine)}
            debts: {await keys.AskForDebtsAsync(other.Port, partnerDid, genuine[0].Holder, Clock) ?? "told"}
            forged receipt: {await IsValidAsync(next, keys.Receipt)} {await IsValidAsync(other, keys.Receipt)}
            genuine receipt: {await IsValidAsync(next, receipt)}
            """;

        static string Trial(string forged, string debts, bool receipt) => $"""
            forged at the lender: {forged}
            forged at the partner: {forged}
            genuine at the lender: ok ok ok
            genuine at the partner: ok ok ok
            debts: {debts}
            forged receipt: {receipt} {receipt}
            genuine receipt: True
            """;
    }

    public void Dispose() => _folder.Dispose();

    private static string PhoneOf(int number) => $"phone: \"+25471100010{number}\"";

    private static async Task<bool> IsValidAsync(NodeProcess node, string receipt) =>
        (await node.Public.DataAsync($"{{ verifyReceipt(receipt: \"{receipt}\") {{ isValid }} }}"))
            .GetProperty("verifyReceipt").GetProperty("isValid").GetBoolean();

    private static async Task<string> VerdictsAsync(Desk at, List<Held> credentials)
    {
        List<string> verdicts = [];
        foreach (var held in credentials) verdicts.Add(await VerdictAsync(at, held));
        return string.Join(' ', verdicts);
    }

    // One borrower shows all wallets, so the check of the holder is left out.
    private static async Task<string> VerdictAsync(Desk at, Held held)
    {
        var borrower = $"borrowerId: \"{at.Borrower}\"";
        var request = await at.Admin.DoAsync(
            "createPresentationRequest", $"projectKey: \"{at.Project}\", {borrower}", "{ id audience nonce }");
        var shown = held.Shown(request.Text("audience")!, request.Text("nonce")!, Clock.GetUtcNow());
        var result = await at.Admin.DoAsync("validateVC", $$"""
            shown: { {{borrower}}, requestId: "{{request.Text("id")}}",
              presentations: [{ credentialId: "mem", text: "{{shown}}" }],
              loan: { amount: {{Office.Kes(6_000)}}, duration: 3, instalment: {{Office.Kes(2_000)}} } }
            """, "{ checks { check isOk reason } }");
        return result.GetProperty("checks").EnumerateArray()
            .Where(check => !check.GetProperty("isOk").GetBoolean() && check.Whole("check") != Checks.Holder)
            .Select(check => check.Text("reason")).FirstOrDefault() ?? "ok";
    }

    private async Task<Desk> OpenAsync(ApiClient @operator, Func<ApiClient> node)
    {
        const string Criteria = """
            {"version": 2, "credentials": [{"id": "mem", "categories": ["community-membership"]}],
             "rule": {"==": [{"var": "mem.standing"}, "GOOD"]}}
            """;
        var office = await Office.OpenAsync(@operator, node, Clock);
        var project = await office.ProjectAsync();
        await office.Admin.DoAsync("modifyProjectParams",
            $$"""key: "{{project}}", changes: { eligibilityCriteria: {{JsonSerializer.Serialize(Criteria)}} }""");
        return new(office, project, (await JoinAsync(office, node())).Id);
    }

    private async Task<(string Id, ApiClient Client)> JoinAsync(Office office, ApiClient node)
    {
        var phone = PhoneOf(_phones++);
        var invited = await office.Admin.DoAsync(
            "addMember", $"member: {{ type: BORROWER, name: \"Some One\", {phone} }}", "{ otp user { id } }");
        return (invited.GetProperty("user").Text("id")!, await node.SignedInAsync(
            "registerBorrower", $"{phone}, otp: \"{invited.Text("otp")}\", pin: \"{ApiClient.Pin}\""));
    }

    /// <summary>A new member takes a credential into a wallet.</summary>
    private async Task<Held> IssueAsync(Desk lender, NodeProcess host)
    {
        var (id, member) = await JoinAsync(lender.Office, host.Public);
        await lender.Admin.DoAsync("issueVC", $$"""
            credential: { category: "{{FormerKeys.Category}}", borrowerId: "{{id}}", claims: {
              organization_did: "did:web:coop.example.org", role: "MEMBER", member_since: "2021-05-20",
              standing: "GOOD" } }
            """);
        return Held.In((await member.DataAsync(
            Account.Mutation("exportWallet", $"passphrase: \"{Held.Passphrase}\"", ""))).Text("exportWallet")!);
    }

    private async Task RunAsync(params string[] arguments)
    {
        await using var command = GrowrProcess.StartOf(
            _program, [.. arguments, "--passphrase-file", _folder.Write("passphrase", Held.Passphrase)]);
        Assert.True((await command.EndAsync()).ExitCode == 0, command.Log());
    }

    private NodeProcess Node(string name) => new(In(name), arguments => GrowrProcess.StartOf(_program, arguments));

    private string In(string name) => Path.Combine(_folder.Path, name);

    private sealed record Desk(Office Office, string Project, string Borrower)
    {
        public Account Admin => Office.Admin;
    }
}
