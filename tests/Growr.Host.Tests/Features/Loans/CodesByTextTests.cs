using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CodesByTextTests
{
    private const string Phone = "+254728200001";

    /// <summary>Who cannot sign in has a phone all the same: she is paid, served and pays by what she is sent.</summary>
    [Fact]
    public async Task Codes_go_to_the_borrowers_phone_with_what_they_confirm()
    {
        await using var inbox = await TextInbox.OpenAsync();
        await using var house = new LendingHouse { Inbox = inbox };
        await house.InitializeAsync();
        await house.BorrowerAsync("+254728200002");
        var (borrower, person) = await house.BorrowerAsync(Phone);
        var loan = await house.AppliedAsync(borrower, person);
        await house.SignedAsync(borrower, loan);
        var id = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        await borrower.DataAsync("mutation { logout }");

        // Who issues a credential for her wallet gets the link and not the code: he cannot take it up himself.
        var offer = (await house.Admin.DataAsync("mutation($credential: NewCredentialInput!) { offerCredential(commandId: \"offer\", credential: $credential) { link transactionCode } }", new
        {
            credential = new { category = "social-endorsement", borrowerId = id, claims = new { endorser_did = "did:web:a.example", relationship = "PEER", known_since = "2020-01-01", strength = 3 } },
        })).GetProperty("offerCredential");
        Assert.Equal(System.Text.Json.JsonValueKind.Null, offer.GetProperty("transactionCode").ValueKind);
        Assert.Matches("^Kisumu: code [0-9]{6} takes a credential into your wallet\\.", await inbox.NextAsync(Phone));

        var payout = LendingHouse.TextOf(await house.Admin.DataAsync($$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }"""), "addDisbursement", "key");
        var text = await inbox.NextAsync(Phone);
        Assert.Matches("^Kisumu: code [0-9]{6} confirms that you RECEIVED [0-9.]+ KES in cash\\.", text);
        await house.Agent.DataAsync($$"""mutation { confirmDisbursement(commandId: "{{house.NewCommand()}}", key: "{{payout}}", code: "{{TextInbox.CodeIn(text)}}") { status } }""");

        var served = (await house.Agent.DataAsync($$"""mutation { requestServiceOtp(commandId: "{{house.NewCommand()}}", key: "{{loan}}", service: "Goat", quantity: 1) { services { key } } }""")).GetProperty("requestServiceOtp");
        text = await inbox.NextAsync(Phone);
        Assert.EndsWith(" confirms you RECEIVED Goat. Use it only if true.", text, StringComparison.Ordinal);
        await house.Agent.DataAsync($$"""mutation { confirmService(commandId: "{{house.NewCommand()}}", key: "{{loan}}", serviceKey: "{{LendingHouse.TextOf(served.GetProperty("services")[0], "key")}}", otp: "{{TextInbox.CodeIn(text)}}") { key } }""");

        // A gateway that is away is told; the same command sends the same code.
        var ask = $$"""mutation { requestPaymentCode(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "500", currency: "KES" }) { key } }""";
        inbox.IsAway = true;
        Assert.Equal("RAIL_UNAVAILABLE", await house.Agent.CodeAsync(ask));
        inbox.IsAway = false;
        var payment = LendingHouse.TextOf(await house.Agent.DataAsync(ask), "requestPaymentCode", "key");
        text = await inbox.NextAsync(Phone);
        Assert.Contains("confirms that you PAID 500.00 KES", text, StringComparison.Ordinal);
        var paid = await house.Agent.DataAsync($$"""mutation { confirmRepayment(commandId: "{{house.NewCommand()}}", key: "{{payment}}", code: "{{TextInbox.CodeIn(text)}}") { status } }""");
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(paid, "confirmRepayment", "status"));

        // Her agent helps her to a new PIN without ever seeing the code.
        var asked = (await house.Agent.DataAsync($$"""mutation { resetPIN(commandId: "{{house.NewCommand()}}", phone: "{{Phone}}") { otp sentBy } }""")).GetProperty("resetPIN");
        Assert.Equal((System.Text.Json.JsonValueKind.Null, "SMS"), (asked.GetProperty("otp").ValueKind, LendingHouse.TextOf(asked, "sentBy")));
        await house.Public.SignedInAsync("setPIN", $"""phone: "{Phone}", otp: "{TextInbox.CodeIn(await inbox.NextAsync(Phone))}", pin: "5937" """);

        // Who was invited and lost the code asks for another one himself; the answer is the same where nobody is.
        await house.Agent.DataAsync($$"""mutation { addMember(commandId: "{{house.NewCommand()}}", member: { type: BORROWER, name: "Some One", phone: "+254728200003" }) { sentBy } }""");
        var lost = await inbox.CodeAsync("+254728200003");
        foreach (var phone in (string[])["+254728200003", "+254728200004"]) Assert.Equal("""{"getOTP":true}""", (await house.Public.DataAsync($$"""mutation { getOTP(phone: "{{phone}}") }""")).ToString());
        var sent = await inbox.CodeAsync("+254728200003");
        Assert.NotEqual(lost, sent);
        await house.Public.SignedInAsync("registerBorrower", $"""phone: "+254728200003", otp: "{sent}", pin: "{ApiClient.Pin}" """);
    }
}
