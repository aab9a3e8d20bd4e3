using System.Text.Json;
using Growr.Features.Core.Wording;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Core.Wording;

public sealed class LanguageApiTests(LendingHouse house)
{
    private const string SignInFirst = "Sign in first.";

    [Theory]
    [InlineData("sw", "sw")]
    [InlineData("fr-CI,fr;q=0.9,en;q=0.8", "fr")]
    [InlineData("de, en;q=0.5, ES-419;q=0.8", "es")]
    [InlineData("fr;q=0, de", "en")]
    [InlineData("*", "en")]
    [InlineData(";;q=,", "en")]
    public async Task A_refusal_is_in_the_best_language_that_the_request_asks_for(string asked, string code)
    {
        var client = new ApiClient(house.Public.Endpoint) { Language = asked };
        var answer = await client.AskAsync("{ me { id } }");
        Assert.Equal("UNAUTHENTICATED", ApiClient.CodeOf(answer));
        Assert.Equal(In(code, SignInFirst), MessageOf(answer));
    }

    [Fact]
    public async Task A_wrong_PIN_and_a_wrong_token_are_answered_in_Swahili()
    {
        const string login = """mutation { loginByPhone(phone: "+254799000111", pin: "1357") { accessToken } }""";
        var english = MessageOf(await house.Public.AskAsync(login.Replace("111", "112", StringComparison.Ordinal)));
        var swahili = new ApiClient(house.Public.Endpoint) { Language = "sw" };
        Assert.Equal(In("sw", english), MessageOf(await swahili.AskAsync(login)));
        var problem = await new ApiClient(house.Public.Endpoint, "wrong") { Language = "sw" }.AskAsync("{ me { id } }");
        Assert.Equal(
            In("sw", "This token is wrong or has expired. Refresh it, or sign in again."), TextOf(problem, "message"));
    }

    [Fact]
    public async Task A_person_reads_the_language_of_their_account_unless_the_request_names_one()
    {
        var invited = await house.Admin.DataAsync($$"""
            mutation { addMember(commandId: "{{house.NewCommand()}}",
              member: { type: BORROWER, name: "Awa", phone: "+254799000113", locale: "fr-SN" }) { otp } }
            """);
        var awa = await house.Public.SignedInAsync("registerBorrower",
            $"""phone: "+254799000113", otp: "{TextOf(invited, "addMember", "otp")}", pin: "{ApiClient.Pin}" """);
        const string schedule = """{ getSchedule(key: "none") { n } }""";
        Assert.Equal(In("fr", "No such loan."), MessageOf(await awa.AskAsync(schedule)));
        var asksForEnglish = new ApiClient(awa.Endpoint, awa.Token) { Language = "en" };
        Assert.Equal("No such loan.", MessageOf(await asksForEnglish.AskAsync(schedule)));
    }

    [Fact]
    public async Task The_reasons_of_a_decline_are_translated_behind_their_codes()
    {
        var (borrower, person) = await house.BorrowerAsync("+254799000114");
        var application = await house.ApplicationAsync(borrower, person, house.Project, "4000");
        var answer = await new ApiClient(borrower.Endpoint, borrower.Token) { Language = "es" }
            .AskAsync(Apply, new { id = house.NewCommand(), application });
        var told = answer.GetProperty("errors")[0].GetProperty("extensions");
        var words = In("es", "the amount is below 5000.00 KES, the smallest loan of this project.");
        Assert.Equal($"LIMIT_EXCEEDED: {words}", told.GetProperty("reasons")[0].GetString());
        Assert.Equal(words, TextOf(told.GetProperty("failedChecks")[0], "words"));
    }

    [Fact]
    public async Task The_faults_in_the_rows_of_a_list_are_translated()
    {
        var admin = new ApiClient(house.Admin.Endpoint, house.Admin.Token) { Language = "fr" };
        using var list = new StringContent("Name,Phone\nAwa,+254799000115\nBea,+254799000115\n");
        using var answer = await admin.SendAsync(list, to: new Uri(admin.Endpoint, "/imports/members"));
        var rows = JsonElement.Parse(await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        var message = TextOf(rows.GetProperty("rows")[1], "reason", "message");
        Assert.Contains("numéro de téléphone", message, StringComparison.Ordinal);
    }

    private static string In(string code, string english)
    {
        var said = Translation.Find(code)!.Say(english);
        Assert.Equal(code == "en", said == english);
        return said;
    }

    private static string MessageOf(JsonElement answer) => TextOf(answer.GetProperty("errors")[0], "message");
}
