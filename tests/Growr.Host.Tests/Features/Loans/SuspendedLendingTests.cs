using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class SuspendedLendingTests
{
    [Fact]
    public async Task A_suspended_organization_lends_no_more_and_is_still_repaid()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (borrower, person) = await house.BorrowerAsync("+254726000001");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        var application = await house.ApplicationAsync(borrower, person, house.Project);
        await house.Operator.DataAsync($$"""mutation { suspendOrganization(commandId: "stop", id: "{{house.Organization}}", reason: "license withdrawn") { status } }""");

        Assert.Equal("DEACTIVATED", LendingHouse.TextOf(await house.Agent.DataAsync($$"""{ project(key: "{{house.Project}}") { status } }"""), "project", "status"));
        Assert.Equal("ORG_SUSPENDED", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }));
        Assert.Equal("ORG_SUSPENDED", await house.Agent.CodeAsync($$"""mutation { requestServiceOtp(commandId: "s", key: "{{loan}}", service: "Goat", quantity: 1) { key } }"""));

        var agent = await house.Public.SignedInAsync("loginByPhone", $"""phone: "+254730000001", pin: "{ApiClient.Pin}" """);
        borrower = await house.Public.SignedInAsync("loginByPhone", $"""phone: "+254726000001", pin: "{ApiClient.Pin}" """);
        var payment = LendingHouse.TextOf(await agent.DataAsync($$"""mutation { requestPaymentCode(commandId: "pay", loanKey: "{{loan}}", amount: { amount: "1000", currency: "KES" }) { key } }"""), "requestPaymentCode", "key");
        var code = await LendingHouse.CodeAsync(borrower, payment);
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(await agent.DataAsync($$"""mutation { confirmRepayment(commandId: "paid", key: "{{payment}}", code: "{{code}}") { status } }"""), "confirmRepayment", "status"));

        await house.Operator.DataAsync($$"""mutation { resumeOrganization(commandId: "go", id: "{{house.Organization}}", reason: "license is back") { status } }""");
        var admin = await house.Public.SignedInAsync("loginByEmail", $"""email: "admin@kisumu.example", password: "{ApiClient.Password}" """);
        (admin, _, _) = await admin.WithSecondFactorAsync(house.Clock);
        Assert.Equal("ACTIVATED", LendingHouse.TextOf(await admin.DataAsync($$"""mutation { activateProject(commandId: "again", key: "{{house.Project}}") { status } }"""), "activateProject", "status"));
    }
}
