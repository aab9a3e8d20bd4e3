using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>An agent or admin applies for a borrower who agrees by her code.</summary>
public sealed class BehalfApiTests(LendingHouse house)
{
    private const string Ask = "mutation($id: ID!, $borrower: ID!, $key: ID!, $loan: LoanWishInput!) { requestApplicationOtp(commandId: $id, borrowerId: $borrower, projectKey: $key, loan: $loan) { key expiresAt isSent } }";
    private const string Apply = "mutation($id: ID!, $borrower: ID!, $key: ID!, $otp: String!) { applyForBorrower(commandId: $id, borrowerId: $borrower, key: $key, otp: $otp) { key status userDid } }";

    [Fact]
    public async Task An_admin_applies_with_the_borrowers_code_and_the_loan_is_hers()
    {
        var (borrower, id) = await BorrowerAsync("+254747000001");
        var key = await AskedAsync(house.Admin, id);
        var code = await LendingHouse.CodeAsync(borrower, key);
        var command = house.NewCommand();
        var loan = (await house.Admin.DataAsync(Apply, new { id = command, borrower = id, key, otp = code })).GetProperty("applyForBorrower");
        Assert.Equal("DRAFT", LendingHouse.TextOf(loan, "status"));
        Assert.Equal(LendingHouse.TextOf(loan, "key"), Assert.Single((await borrower.DataAsync("{ loans { edges { node { key } } } }")).GetProperty("loans").GetProperty("edges").EnumerateArray()).GetProperty("node").GetProperty("key").GetString());
        // Her record says who used it, by her consent; the code is gone, and good for nothing more.
        var use = Assert.Single((await borrower.DataAsync("{ creditRecord { uses { by purpose consentId } } }")).GetProperty("creditRecord").GetProperty("uses").EnumerateArray());
        Assert.Equal(LendingHouse.TextOf(await house.Admin.DataAsync("{ me { id } }"), "me", "id"), LendingHouse.TextOf(use, "by"));
        Assert.Empty((await borrower.DataAsync("{ myCodes { key } }")).GetProperty("myCodes").EnumerateArray());
        var again = (await house.Admin.DataAsync(Apply, new { id = command, borrower = id, key, otp = code })).GetProperty("applyForBorrower");
        Assert.Equal(LendingHouse.TextOf(loan, "key"), LendingHouse.TextOf(again, "key"));
        Assert.Equal("OTP_INVALID", await house.Admin.CodeAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp = code }));
    }

    [Fact]
    public async Task Wrong_codes_are_told_so_and_the_third_locks()
    {
        var (borrower, id) = await BorrowerAsync("+254747000002");
        var key = await AskedAsync(house.Admin, id);
        var code = await LendingHouse.CodeAsync(borrower, key);
        var wrong = Guess.Wrong(code);
        Assert.Equal("OTP_INVALID", await house.Admin.CodeAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp = wrong }));
        Assert.Equal("OTP_INVALID", await house.Admin.CodeAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp = wrong }));
        Assert.Equal("OTP_LOCKED", await house.Admin.CodeAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp = wrong }));
        Assert.Equal("OTP_LOCKED", await house.Admin.CodeAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp = code }));
    }

    [Fact]
    public async Task What_holds_for_her_own_application_holds_for_this_one()
    {
        var (borrower, id) = await BorrowerAsync("+254747000003");
        for (var i = 0; i < 2; i++)
        {
            var key = await AskedAsync(house.Admin, id);
            var applied = new { id = house.NewCommand(), borrower = id, key, otp = await LendingHouse.CodeAsync(borrower, key) };
            if (i == 0) await house.Admin.DataAsync(Apply, applied);
            else Assert.Equal("NOT_ELIGIBLE", await house.Admin.CodeAsync(Apply, applied));
        }
        var (poor, other) = await BorrowerAsync("+254747000004", isIssued: false);
        var asked = await AskedAsync(house.Admin, other);
        Assert.Equal("VC_MISSING", await house.Admin.CodeAsync(Apply, new { id = house.NewCommand(), borrower = other, key = asked, otp = await LendingHouse.CodeAsync(poor, asked) }));
    }

    [Fact]
    public async Task The_money_goes_to_her_and_nobody_else()
    {
        var (borrower, id) = await BorrowerAsync("+254747000016");
        var key = await AskedAsync(house.Agent, id);
        var otp = await LendingHouse.CodeAsync(borrower, key);
        foreach (var (rail, target) in new[] { ("MOBILE_MONEY", "+254747000099"), ("BANK", "KE1"), ("BITCOIN", "bc1q") })
            Assert.Equal("VALIDATION", await house.Agent.CodeAsync(Pay(rail, target), new { id = house.NewCommand(), borrower = id, key, otp }));
        Assert.Equal("VALIDATION", await house.Agent.CodeAsync(Pay("CASH", "").Replace("target: \"\"", "receiver: THIRD_PARTY", StringComparison.Ordinal), new { id = house.NewCommand(), borrower = id, key, otp }));
        var loan = (await house.Agent.DataAsync(Pay("MOBILE_MONEY", "+254747000016"), new { id = house.NewCommand(), borrower = id, key, otp })).GetProperty("applyForBorrower");
        Assert.Equal("DRAFT", LendingHouse.TextOf(loan, "status"));
    }

    [Fact]
    public async Task An_admin_who_gives_her_a_number_has_no_loan_sent_there()
    {
        var (_, id) = await BorrowerAsync("+254747000017");
        const string phone = "+254747000018";
        var code = LendingHouse.TextOf(await house.Admin.DataAsync($$"""mutation { requestContactChange(commandId: "{{house.NewCommand()}}", userId: "{{id}}", contact: "{{phone}}") { otp } }"""), "requestContactChange", "otp");
        await house.Admin.DataAsync($$"""mutation { changeContact(commandId: "{{house.NewCommand()}}", userId: "{{id}}", contact: "{{phone}}", otp: "{{code}}") { id } }""");
        var borrower = await house.Public.SignedInAsync("loginByPhone", $"""phone: "{phone}", pin: "{ApiClient.Pin}" """);
        var key = await AskedAsync(house.Admin, id);
        var otp = await LendingHouse.CodeAsync(borrower, key);
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync(Pay("MOBILE_MONEY", phone), new { id = house.NewCommand(), borrower = id, key, otp }));
        await house.Admin.DataAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp });
    }

    [Fact]
    public async Task Only_who_serves_her_asks_and_only_who_asked_applies()
    {
        var (borrower, id) = await BorrowerAsync("+254747000005");
        var loan = new { amount = LendingHouse.Kes("20000"), duration = 6 };
        foreach (var (client, code) in new[] { (house.Stranger, "NOT_FOUND"), (await house.MemberAsync("ORIGINATOR_AGENT", "+254747000090"), "NOT_FOUND"), (borrower, "FORBIDDEN"), (house.Investor, "FORBIDDEN"), (house.Operator, "FORBIDDEN"), (house.Public, "UNAUTHENTICATED") })
            Assert.Equal(code, await client.CodeAsync(Ask, new { id = house.NewCommand(), borrower = id, key = house.Project, loan }));
        var key = await AskedAsync(house.Admin, id);
        var otp = await LendingHouse.CodeAsync(borrower, key);
        Assert.Equal("NOT_FOUND", await house.SecondAdmin.CodeAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp }));
        // House borrowers are visited by this agent.
        var assisted = await AskedAsync(house.Agent, id);
        Assert.Equal("DRAFT", LendingHouse.TextOf(await house.Agent.DataAsync(Apply, new { id = house.NewCommand(), borrower = id, key = assisted, otp = await LendingHouse.CodeAsync(borrower, assisted) }), "applyForBorrower", "status"));
    }

    [Fact]
    public async Task Both_steps_are_in_the_audit_log_with_who_acted_and_for_whom()
    {
        var (borrower, id) = await BorrowerAsync("+254747000006");
        var key = await AskedAsync(house.SecondAdmin, id);
        await house.SecondAdmin.DataAsync(Apply, new { id = house.NewCommand(), borrower = id, key, otp = await LendingHouse.CodeAsync(borrower, key) });
        var own = LendingHouse.TextOf(await house.SecondAdmin.DataAsync("{ me { id } }"), "me", "id");
        var (noted, after) = (new List<string>(), (string?)null);
        do
        {
            var page = (await house.Admin.DataAsync("query($after: String) { auditLog(first: 100, after: $after) { edges { node { actor action target outcome } } pageInfo { endCursor hasNextPage } } }", new { after })).GetProperty("auditLog");
            noted.AddRange(page.GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node")).Where(one => one.GetProperty("actor").GetString() == own && one.GetProperty("target").GetString() == id)
                .Select(one => $"{LendingHouse.TextOf(one, "action")} {LendingHouse.TextOf(one, "outcome")}"));
            after = page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean() ? page.GetProperty("pageInfo").GetProperty("endCursor").GetString() : null;
        } while (after is not null);
        Assert.Equal(["requestApplicationOtp DONE", "applyForBorrower DONE"], noted);
    }

    private static string Pay(string rail, string target) => Apply.Replace("otp: $otp)", $$"""otp: $otp, payoutTo: { rail: {{rail}}, target: "{{target}}" })""", StringComparison.Ordinal);

    private async Task<string> AskedAsync(ApiClient by, string borrower) => LendingHouse.TextOf(
        await by.DataAsync(Ask, new { id = house.NewCommand(), borrower, key = house.Project, loan = new { amount = LendingHouse.Kes("20000"), duration = 6 } }), "requestApplicationOtp", "key");

    private async Task<(ApiClient Client, string Id)> BorrowerAsync(string phone, bool isIssued = true)
    {
        // Nobody shares a name: two of the same are taken for one.
        var client = isIssued ? await house.KeptBorrowerAsync(phone, $"Amina {phone}") : await house.MemberAsync("BORROWER", phone);
        return (client, LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id"));
    }
}
