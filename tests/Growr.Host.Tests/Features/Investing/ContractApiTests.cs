using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Features.Documents;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Investing.Deals;

namespace Growr.Host.Tests.Features.Investing;

public sealed class ContractApiTests(LendingHouse house) : IDisposable
{
    private readonly TestFolder _folder = new();

    [Fact]
    public async Task Both_signatures_are_checked_by_anybody_who_has_the_contract()
    {
        var (investor, project) = (await house.MemberAsync("INVESTOR", "checked@funds.example"), await house.ProjectAsync("Checked"));
        var intent = await house.ContractedAsync(investor, project);
        var hash = LendingHouse.TextOf((await SeenAsync(investor, intent)).GetProperty("contracts")[0], "hash");
        await house.Admin.DataAsync($$"""mutation { countersignContract(commandId: "{{house.NewCommand()}}", intentId: "{{intent}}", contractHash: "{{hash}}") { status } }""");
        foreach (var party in (ApiClient[])[investor, house.Admin])
        {
            var told = await VerifiedAsync(await ContractAsync(party, intent));
            Assert.Equal((hash, 2), (LendingHouse.TextOf(told, "sha256"), told.GetProperty("signatures").GetArrayLength()));
            Assert.Equal(house.Node.Verifiers.SignerOf(new TenantId(house.Organization)).Did(), LendingHouse.TextOf(told.GetProperty("signatures")[1], "did"));
        }
        Assert.Equal("NOT_FOUND", await house.Investor.CodeAsync($$"""{ getContract(intentId: "{{intent}}") { hash } }"""));
    }

    [Fact]
    public async Task An_investor_signs_with_a_key_of_his_own_and_with_no_other()
    {
        var (investor, own) = (await house.MemberAsync("INVESTOR", "own.key@funds.example"), DocumentSamples.Investor);
        var intent = await house.InvitedAsync(investor, await house.ProjectAsync("Own key"));
        var contract = await house.AcceptedAsync(investor, intent, Commitment(did: own.Did()));
        var (bytes, hash) = (Convert.FromBase64String(LendingHouse.TextOf(contract, "content")), LendingHouse.TextOf(contract, "hash"));
        foreach (var wrong in (string[])[
            $"signature: \"{DetachedJws.Sign(bytes, DocumentSamples.SignedAt, DocumentSamples.Borrower)}\"", $"signature: \"{DetachedJws.Sign(bytes[1..], DocumentSamples.SignedAt, own)}\"",
            "signature: \"a..b\"", $"password: \"{ApiClient.Password}\""])
            Assert.Equal("VALIDATION", await investor.CodeAsync(Sign(house, intent, hash, wrong)));
        var signature = DetachedJws.Sign(bytes, DocumentSamples.SignedAt, own);
        Assert.Equal("SIGNED", LendingHouse.TextOf(await investor.DataAsync(Sign(house, intent, hash, $"signature: \"{signature}\"")), "signContract", "status"));
        Assert.Equal("ILLEGAL_STATE", await investor.CodeAsync($$"""mutation { eraseUser(commandId: "bound", secret: "{{ApiClient.Password}}") { userId } }"""));
        var told = await VerifiedAsync(await ContractAsync(investor, intent));
        Assert.Equal(own.Did(), LendingHouse.TextOf(Assert.Single(told.GetProperty("signatures").EnumerateArray()), "did"));
    }

    [Fact]
    public async Task Another_amount_makes_the_former_contract_void_and_a_repeat_makes_none()
    {
        var investor = await house.MemberAsync("INVESTOR", "again@funds.example");
        var intent = await house.InvitedAsync(investor, await house.ProjectAsync("Again"));
        var first = new { id = house.NewCommand(), intent, commitment = Commitment() };
        var (once, twice) = ((await investor.DataAsync(Accept, first)).ToString(), (await investor.DataAsync(Accept, first)).ToString());
        Assert.Equal(once, twice);
        var former = LendingHouse.TextOf(await ContractAsync(investor, intent), "hash");
        var current = LendingHouse.TextOf(await house.AcceptedAsync(investor, intent, Commitment("6000")), "hash");
        Assert.Equal("CONFLICT", await investor.CodeAsync(Sign(house, intent, former, $"password: \"{ApiClient.Password}\"")));
        var sign = Sign(house, intent, current, $"password: \"{ApiClient.Password}\"");
        Assert.Equal((await investor.DataAsync(sign)).ToString(), (await investor.DataAsync(sign)).ToString());
        Assert.Equal([former, current], (await SeenAsync(investor, intent)).GetProperty("contracts").EnumerateArray().Select(one => LendingHouse.TextOf(one, "hash")));
    }

    /// <summary>The update came between the step and the paper, and the investor sends the same again.</summary>
    [Fact]
    public async Task A_contract_that_was_offered_before_an_update_keeps_its_text()
    {
        var (investor, project) = (await house.MemberAsync("INVESTOR", "before@funds.example"), await house.ProjectAsync("Before"));
        var (intent, tenant, command) = (await house.InvitedAsync(investor, project), new TenantId(house.Organization), house.NewCommand());
        Assert.Contains("growr-investor-contract/16", TextOf(await house.AcceptedAsync(investor, intent)));
        var (known, view) = ((await house.Node.Intents.Find(tenant, new IntentId(intent)))!, (await house.Node.Projects.Find(tenant, new ProjectKey(project)))!);
        var (terms, source) = (known.Contract!.Commitment, view.Funding.Single(one => one.Source.Id == "own").Source);
        var amount = Money.Parse("6000.00", terms.Amount.Currency);
        var old = new InvestorContract(intent, terms.InvestorDid, amount, new DateOnly(2026, 1, 12))
            .Write(house.Node.Organizations.First(one => one.Id == tenant), house.Node.Verifiers.SignerOf(tenant).Did(), view, source);
        var call = new CommandId($"api:{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{known.Investor}\0{command}")).AsSpan(0, 20))}");
        Assert.IsType<Replies.Done>(await house.Node.Intents.Send(new IntentCommands.AcceptInvitation(IntentGateway.IdOf(tenant, known.Id), call,
            known.Investor, known.Id, terms with { Amount = amount, Hash = old.Hash, TextVersion = null }, source)));
        var again = (await investor.DataAsync(Accept, new { id = command, intent, commitment = Commitment("6000") })).GetProperty("acceptInvitation");
        Assert.Equal(old.Hash, LendingHouse.TextOf(again, "hash"));
        Assert.Contains("growr-investor-contract/1", TextOf(again), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static async Task<JsonElement> ContractAsync(ApiClient client, string intent) =>
        (await client.DataAsync($$"""{ getContract(intentId: "{{intent}}") { title mediaType content hash signatures } }""")).GetProperty("getContract");

    private static string TextOf(JsonElement contract) => Encoding.Latin1.GetString(Convert.FromBase64String(LendingHouse.TextOf(contract, "content")));

    /// <summary>What <c>growr document verify</c> says of it.</summary>
    private async Task<JsonElement> VerifiedAsync(JsonElement contract)
    {
        var path = Path.Combine(_folder.Path, "contract.pdf");
        await File.WriteAllBytesAsync(path, Convert.FromBase64String(LendingHouse.TextOf(contract, "content")));
        var signatures = contract.GetProperty("signatures").EnumerateArray().SelectMany((one, i) => (string[])["--signature", _folder.Write($"{i}.jws", one.GetString()!)]);
        return (await InProcess.RunAsync(["document", "verify", path, .. signatures, "--json"])).Json;
    }
}
