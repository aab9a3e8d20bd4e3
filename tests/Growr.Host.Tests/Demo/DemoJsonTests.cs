using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Tests.Demo;

/// <summary>What a program may rely on in the object that <c>growr demo --json</c> prints.</summary>
[Collection(typeof(OnServedStory))]
[Slow]
public sealed partial class DemoJsonTests(ServedStory story, ToldFolder told)
{
    private static readonly string[] LoanAmounts =
        ["contractAmount", "commitmentAmount", "repaidAmount", "outstandingAmount", "outstandingPrincipal", "interestAmount", "payoutAmount"];

    [Fact]
    public void The_object_has_these_names()
    {
        Assert.Equal(["project", "loans", "declined", "funding", "books", "tcp", "elapsedMs", "swarm", "pages", "api"],
            Names(story.Report));
        Assert.Equal(["nodeKey", "udp", "bootstrap"], Names(story.Report.GetProperty("swarm")));
        Assert.Equal(["name", "key", "keyHex", "length", "public"], Names(story.Report.GetProperty("books")[0]));
        Assert.Equal(8, story.Report.GetProperty("books").GetArrayLength());
        Assert.True(story.Report.GetProperty("elapsedMs").GetInt64() > 0);
        foreach (var loan in Loans) Assert.Contains(loan.GetProperty("status").GetString(), (string[])["REPAID", "DEFAULTED"]);
    }

    [Fact]
    public async Task The_address_that_it_prints_offers_ready_accounts()
    {
        var page = await new PageClient(new(story.Report.GetProperty("pages").GetString()!))
            .GetAsync("sign-in");
        Assert.All(["Grace Atieno (Admin)", "Halima Njeri (Borrower)", "Kofi Mensah (Operator)"], page.Says);
    }

    [Theory]
    [InlineData("demo --http 127.0.0.1:0", "--http works only with --serve.")]
    [InlineData("demo --serve --http 0.0.0.0:0", "listens on loopback only")]
    public async Task Accounts_that_anybody_can_use_are_offered_to_this_machine_alone(string command, string said) =>
        (await InProcess.RunAsync(command.Split(' '))).Fails(said, UserError.Usage);

    [Fact]
    public void Every_public_book_is_announced_in_a_line_of_its_own()
    {
        foreach (var line in story.Announced) Assert.Equal(["organization", "name", "key", "keyHex"], Names(line));
        Assert.Equal(
            story.Report.GetProperty("books").EnumerateArray().Where(book => book.GetProperty("public").GetBoolean()).Select(Key).Order(),
            story.Announced.Where(line => line.GetProperty("organization").ValueEquals("Ahero Growers"))
                .Select(Key).Order());
        Assert.Equal([story.Bootstrap], story.Report.GetProperty("swarm").GetProperty("bootstrap").EnumerateArray().Select(address => address.GetString()));

        static string Key(JsonElement book) => book.GetProperty("keyHex").GetString()!;
    }

    [Fact]
    public void A_demo_that_is_not_told_to_announce_says_nothing_of_it() => Assert.False(told.Report.TryGetProperty("swarm", out _));

    [Fact]
    public void Amounts_are_decimal_strings()
    {
        Assert.All([story.Report, told.Report],
            report => Assert.Equal(7, report.GetProperty("loans").GetArrayLength()));
        foreach (var loan in Loans)
            foreach (var name in LoanAmounts) Assert.Matches(Amount(), loan.GetProperty(name).GetString());
    }

    [Fact]
    public void What_a_loan_says_is_repaid_is_the_sum_of_its_payments()
    {
        foreach (var loan in Loans)
            Assert.Equal(Decimal(loan, "repaidAmount"), loan.GetProperty("payments").EnumerateArray().Sum(payment => Decimal(payment, "amount")));
    }

    [Fact]
    public void What_is_owed_and_repaid_is_what_was_agreed_and_the_penalties()
    {
        foreach (var loan in Loans)
            Assert.Equal(
                Decimal(loan, "commitmentAmount") + Decimal(loan, "penalties"), Decimal(loan, "repaidAmount") + Decimal(loan, "outstandingAmount"));
    }

    [Fact]
    public void The_declined_application_has_every_reason()
    {
        var declined = Assert.Single(story.Report.GetProperty("declined").EnumerateArray());
        Assert.Equal(4, declined.GetProperty("reasons").GetArrayLength());
    }

    [Fact]
    public void Both_texts_of_a_key_are_the_same_key()
    {
        foreach (var book in story.Report.GetProperty("books").EnumerateArray())
        {
            Assert.True(CoreKey.TryParse(book.GetProperty("key").GetString()!, out var id));
            Assert.True(CoreKey.TryParse(book.GetProperty("keyHex").GetString()!, out var hex));
            Assert.Equal(id, hex);
            Assert.Equal(52, book.GetProperty("key").GetString()!.Length);
        }
    }

    /// <summary>Of both demos: only in the one that is not served does a borrower stay behind.</summary>
    private List<JsonElement> Loans =>
        [.. story.Report.GetProperty("loans").EnumerateArray(), .. told.Report.GetProperty("loans").EnumerateArray()];

    private static IEnumerable<string> Names(JsonElement value) => value.EnumerateObject().Select(property => property.Name);

    private static decimal Decimal(JsonElement row, string name) => decimal.Parse(row.GetProperty(name).GetString()!, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"^\d+\.\d\d$")]
    private static partial Regex Amount();
}
