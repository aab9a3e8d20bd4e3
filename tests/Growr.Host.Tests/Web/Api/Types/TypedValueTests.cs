using System.Text.Json;

namespace Growr.Host.Tests.Web.Api.Types;

/// <summary>Values as people type them, at the doors of the API.</summary>
public sealed class TypedValueTests(ApiNode node)
{
    private const string Invite =
        "mutation($id: ID!, $phone: String) { addMember(commandId: $id, member: { type: BORROWER, name: \"Amina\", phone: $phone }) { otp user { id phone } } }";

    [Fact]
    public async Task One_person_has_one_account_however_the_number_is_typed()
    {
        var invited = (await node.Admin.DataAsync(Invite, new { id = "typed-1", phone = "0729 000 901" })).GetProperty(
            "addMember"
        );
        Assert.Equal("+254729000901", invited.GetProperty("user").GetProperty("phone").GetString());
        foreach (var again in (string[])["+254729000901", "+2540729000901", "00254-729-000901"])
            Assert.Equal(
                "DUPLICATE",
                await node.Admin.CodeAsync(Invite, new { id = $"typed-{again[1..]}", phone = again })
            );
        var found = (await node.Admin.DataAsync("""{ members(contact: "0729-000901") { edges { node { id } } } }"""))
            .GetProperty("members")
            .GetProperty("edges");
        Assert.Equal(
            invited.GetProperty("user").GetProperty("id").GetString(),
            Assert.Single(found.EnumerateArray()).GetProperty("node").GetProperty("id").GetString()
        );
        await node.Public.SignedInAsync(
            "registerBorrower",
            $"""phone: "+254 (0)729 000 901", otp: "{invited.GetProperty("otp").GetString()!.Insert(3, " ")}", pin: "{ApiClient.Pin}" """
        );
        await node.Public.SignedInAsync("loginByPhone", $"""phone: "00254 729 000901", pin: "{ApiClient.Pin}" """);
        await node.Public.SignedInAsync("loginByPhone", """phone: "+254729000901", pin: "٤٨٢٩" """);
    }

    [Fact]
    public async Task Without_a_country_a_national_number_is_refused_with_what_to_type()
    {
        var refused = await ReasonAsync(
            node.Public,
            $$"""mutation { loginByPhone(phone: "0729000901", pin: "{{ApiClient.Pin}}") { accessToken } }"""
        );
        Assert.Equal("phone: Write the phone number with + and the country code, such as +254 712 123456.", refused);
        Assert.Equal(
            "member.phone: Not a phone number. Write it like +254 712 123456 or 0712 123456.",
            await ReasonAsync(node.Admin, Invite, new { id = "typed-2", phone = "0729" })
        );
    }

    [Fact]
    public async Task Amounts_and_rates_are_read_as_people_type_them()
    {
        var key = (
            await node.Admin.DataAsync(ProjectApiTests.Create, new { id = "typed-3", offer = Offer("500,000", "18 %") })
        )
            .GetProperty("createProject")
            .GetProperty("key")
            .GetString();
        var offer = (
            await node.Admin.DataAsync(
                $$"""{ project(key: "{{key}}") { offer { amount { amount } loanTerms { interestRate } } } }"""
            )
        )
            .GetProperty("project")
            .GetProperty("offer");
        Assert.Equal("""{"amount":{"amount":"500000.00"},"loanTerms":{"interestRate":"18"}}""", offer.GetRawText());
    }

    [Theory]
    [InlineData(
        "20000.555",
        "18",
        "2026-01-01",
        "KES",
        "offer.amount: \"20000.555\" has more than the 2 decimals of KES. Write the amount like 1500.00."
    )]
    [InlineData(
        "500000",
        "18 p.a.",
        "2026-01-01",
        "KES",
        "offer.loanTerms.interestRate: \"18 p.a.\" is not a rate. Write percent with at most 4 decimals, such as 18 or 1.5."
    )]
    [InlineData(
        "500000",
        "18",
        "22.12.2026",
        "KES",
        "offer.startDate: \"22.12.2026\" is not a date. Write year, month and day like 2026-01-15."
    )]
    [InlineData(
        "500000",
        "18",
        "2026-01-01",
        "Ksh",
        "offer.amount: \"Ksh\" is not a currency. Write its ISO 4217 code, such as KES."
    )]
    public async Task What_has_no_single_reading_is_refused_with_an_example(
        string amount,
        string rate,
        string start,
        string currency,
        string reason
    ) =>
        Assert.Equal(
            reason,
            await ReasonAsync(
                node.Admin,
                ProjectApiTests.Create,
                new { id = "typed-4", offer = Offer(amount, rate, start, currency) }
            )
        );

    [Theory]
    [InlineData("12/25/2026")]
    [InlineData("25/12/2026")]
    [InlineData("Dec 25, 2026")]
    public async Task A_day_is_never_guessed(string day)
    {
        Assert.Equal(
            $"until: \"{day}\" is not an instant. Write it like 2026-01-15T08:30:00Z, or a date like 2026-01-15.",
            await ReasonAsync(
                node.Admin,
                $$"""mutation { allowSupport(commandId: "typed-5", until: "{{day}}") { id } }"""
            )
        );
        Assert.StartsWith(
            "from: ",
            await ReasonAsync(node.Admin, $$"""{ auditLog(from: "{{day}}") { edges { cursor } } }"""),
            StringComparison.Ordinal
        );
    }

    private static async Task<string?> ReasonAsync(ApiClient client, string query, object? variables = null) =>
        Assert
            .Single(
                Assert
                    .Single((await client.AskAsync(query, variables)).GetProperty("errors").EnumerateArray())
                    .GetProperty("extensions")
                    .GetProperty("reasons")
                    .EnumerateArray()
            )
            .GetString();

    private static JsonElement Offer(
        string amount,
        string rate,
        string start = "2026-01-01",
        string currency = "KES"
    ) =>
        JsonSerializer.SerializeToElement(
            new
            {
                name = "Typed",
                startDate = start,
                endDate = "2099-12-31",
                amount = new { amount, currency },
                eligibilityCriteria = """{"version":1,"credentials":[{"id":"kyc","categories":["kyc"]}],"rule":{"==":[{"var":"kyc.aml_clear"},true]}}""",
                loanMinDuration = 3,
                loanMaxDuration = 12,
                loanMinAmount = new { amount = "5 000", currency = "KES" },
                loanMaxAmount = new { amount = "50,000.00", currency = "KES" },
                loanTerms = new
                {
                    type = "DECLINING",
                    interestRate = rate,
                    dayCount = "ACTUAL365",
                },
            }
        );
}
