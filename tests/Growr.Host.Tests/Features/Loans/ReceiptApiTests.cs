using System.Text.Json;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class ReceiptApiTests(LendingHouse house)
{
    private const string Verify = "query($receipt: String!) { verifyReceipt(receipt: $receipt) { isValid reason organization content } }";

    [Fact]
    public async Task Who_paid_and_who_was_paid_have_the_receipt_and_anybody_can_check_it()
    {
        var investor = await house.MemberAsync("INVESTOR", "receipts@funds.example");
        var (key, receipt) = await PaidInAsync(investor);
        foreach (var client in (ApiClient[])[investor, house.Admin])
            Assert.Equal(receipt, LendingHouse.TextOf(await client.DataAsync($$"""{ getReceipt(fundingKey: "{{key}}") { receipt organization } }"""), "getReceipt", "receipt"));
        foreach (var client in (ApiClient[])[house.Investor, house.Stranger])
            Assert.Equal(JsonValueKind.Null, (await client.DataAsync($$"""{ getReceipt(fundingKey: "{{key}}") { receipt } }""")).GetProperty("getReceipt").ValueKind);
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync($$"""{ getReceipt(fundingKey: "{{key}}") { receipt } }"""));
        var check = await CheckAsync(receipt);
        Assert.True(check.GetProperty("isValid").GetBoolean());
        Assert.Equal(("Kisumu", key, "1000.00"), (LendingHouse.TextOf(check, "organization"), LendingHouse.TextOf(check, "content", "fundingKey"), LendingHouse.TextOf(check, "content", "amount")));
    }

    [Fact]
    public async Task A_receipt_that_says_something_else_than_was_signed_is_told_so()
    {
        var (_, receipt) = await PaidInAsync(await house.MemberAsync("INVESTOR", "forged@funds.example"));
        var parts = receipt.Split('.');
        var richer = Encode(Decode(parts[1]).Replace("1000.00", "9000.00", StringComparison.Ordinal));
        var another = Encode(Decode(parts[1]).Replace("\"originatorDid\":\"did:key:z6Mk", "\"originatorDid\":\"did:key:z6Ml", StringComparison.Ordinal));
        var altered = $"{(parts[2][0] == 'A' ? 'B' : 'A')}{parts[2][1..]}";
        string[] forgeries =
        [
            $"{parts[0]}.{richer}.{parts[2]}",
            $"{parts[0]}.{another}.{parts[2]}",
            $"{parts[0]}.{parts[1]}.{altered}",
            $"{Encode("""{"alg":"none","typ":"growr-receipt+jwt"}""")}.{parts[1]}.",
            "no receipt",
            "",
            new string('a', 20_000),
        ];
        foreach (var forged in forgeries)
        {
            var check = await CheckAsync(forged);
            Assert.Equal((false, JsonValueKind.Null), (check.GetProperty("isValid").GetBoolean(), check.GetProperty("content").ValueKind));
            Assert.NotNull(check.GetProperty("reason").GetString());
        }
    }

    private async Task<JsonElement> CheckAsync(string receipt) => (await house.Public.DataAsync(Verify, new { receipt })).GetProperty("verifyReceipt");

    private async Task<(string Key, string Receipt)> PaidInAsync(ApiClient investor)
    {
        var id = LendingHouse.TextOf(await investor.DataAsync("{ me { id } }"), "me", "id");
        await house.FundAsync(house.Project, "1000", id);
        var entry = (await investor.DataAsync($$"""{ fundingEntries(projectKey: "{{house.Project}}") { edges { node { receipt row { key } } } } }""")).GetProperty("fundingEntries").Nodes().First();
        return (LendingHouse.TextOf(entry, "row", "key"), LendingHouse.TextOf(entry, "receipt"));
    }

    private static string Decode(string part) => System.Text.Encoding.UTF8.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(part));

    private static string Encode(string json) => System.Buffers.Text.Base64Url.EncodeToString(System.Text.Encoding.UTF8.GetBytes(json));
}
