using System.Text;
using Growr.Host.Tests.Web.Api;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.OpenId;

/// <summary>npm @openid4vc/openid4vci, @openid4vc/openid4vp and dcql as the wallet of a borrower, against the program.</summary>
public sealed class WalletTests(LendingNode node) : IClassFixture<LendingNode>
{
    [Fact]
    public async Task The_wallet_takes_up_an_offer_and_shows_the_credential_for_a_loan()
    {
        await using var wallet = new JsWallet(node.Endpoint, 31);
        var borrower = await node.BorrowerAsync();
        var credential = await TakenAsync(wallet, borrower);
        var (id, link) = await node.AskWalletAsync(borrower);
        var shown = await wallet.ShowAsync(link, credential);
        Assert.True(shown.TryGetProperty("status", out var status), shown.ToString());
        Assert.Equal((200, "{}"), (status.GetInt32(), shown.GetProperty("body").GetString()));
        var result = await LendingNode.AnswerAsync(borrower, id);
        Assert.True(result.GetProperty("isEligible").GetBoolean(), result.ToString());
        var disclosed = string.Join('\n', shown.GetProperty("shown").GetProperty("kyc")[0].GetString()!.Split('~')[1..^1].Select(part => Encoding.UTF8.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(part))));
        Assert.Contains("aml_clear", disclosed, StringComparison.Ordinal);
        Assert.Contains("Amina", disclosed, StringComparison.Ordinal);
        Assert.DoesNotContain("checked_at", disclosed, StringComparison.Ordinal);
        InteropCase.Tell($"Disclosed: {disclosed.Replace('\n', ' ')}");
    }

    [Fact]
    public async Task A_wrong_code_and_an_offer_used_twice_are_errors_the_wallet_understands()
    {
        await using var wallet = new JsWallet(node.Endpoint, 32);
        var borrower = await node.BorrowerAsync();
        var (link, code) = await node.OfferAsync(borrower);
        Assert.Contains("invalid_grant", (await wallet.TakeAsync(link, Guess.Wrong(code))).GetProperty("error").GetString(), StringComparison.Ordinal);
        Assert.True((await wallet.TakeAsync(link, code)).TryGetProperty("credential", out _));
        Assert.Contains("404", (await wallet.TakeAsync(link, code)).GetProperty("error").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_answer_with_another_nonce_is_refused_and_makes_nobody_eligible()
    {
        await using var wallet = new JsWallet(node.Endpoint, 33);
        var borrower = await node.BorrowerAsync();
        var credential = await TakenAsync(wallet, borrower);
        var (id, link) = await node.AskWalletAsync(borrower);
        var shown = await wallet.ShowAsync(link, credential, nonce: "AAAAAAAAAAAAAAAAAAAAAA");
        Assert.Equal(400, shown.GetProperty("status").GetInt32());
        Assert.Contains("invalid_request", shown.GetProperty("body").GetString(), StringComparison.Ordinal);
        Assert.False((await LendingNode.AnswerAsync(borrower, id)).GetProperty("isEligible").GetBoolean());
    }

    [Fact]
    public async Task Who_does_not_pass_the_rule_is_told_by_the_lender_and_not_by_the_protocol()
    {
        await using var wallet = new JsWallet(node.Endpoint, 34);
        var borrower = await node.BorrowerAsync();
        var (offer, code) = await node.OfferAsync(borrower, isAmlClear: false);
        var credential = (await wallet.TakeAsync(offer, code)).GetProperty("credential").GetString()!;
        var (id, link) = await node.AskWalletAsync(borrower);
        Assert.Equal(200, (await wallet.ShowAsync(link, credential)).GetProperty("status").GetInt32());
        Assert.False((await LendingNode.AnswerAsync(borrower, id)).GetProperty("isEligible").GetBoolean());
    }

    private async Task<string> TakenAsync(JsWallet wallet, ApiClient borrower)
    {
        var (link, code) = await node.OfferAsync(borrower);
        var taken = await wallet.TakeAsync(link, code);
        Assert.True(taken.TryGetProperty("credential", out var credential), taken.ToString());
        return credential.GetString()!;
    }
}
