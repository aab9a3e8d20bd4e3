using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>What the admins of organizations do, in documents that the released program understands, too.</summary>
internal static class AdminWork
{
    public const string Password = "nine goats under the tree";

    /// <summary>Makes organizations on a new node, and signs their admins in.</summary>
    public static async Task<(Client Operator, List<Client> Admins)> OpenAsync(
        NodeProcess[] nodes, int organizations, CancellationToken stop)
    {
        var @operator = new Client([nodes[0]], stop);
        await RegisterAsync(@operator, "registerOperator", $"""
            setupCode: "{nodes[0].SetupCode}", name: "Olive", email: "olive@node.example"
            """);
        var admins = new List<Client>();
        for (var number = 0; number < organizations; number++)
        {
            var made = await @operator.ChangeAsync($$"""
                createOrganization(commandId: $id, organization: { name: "Ahero {{number}}", legalName: "Ahero",
                  kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }) { id }
                """);
            var invited = await @operator.ChangeAsync($$"""
                addMember(commandId: $id, member: { type: ORIGINATOR_ADMIN, name: "Amina",
                  organizationId: "{{made.GetProperty("id")}}", email: "amina{{number}}@ahero.example" }) { otp }
                """);
            admins.Add(new Client(nodes, stop));
            await RegisterAsync(admins[^1], "registerOriginator", $"""
                email: "amina{number}@ahero.example", otp: "{invited.GetProperty("otp")}"
                """);
        }
        return (@operator, admins);
    }

    /// <summary>All at the same time create, prepare, activate and fund projects.</summary>
    /// <returns>The number of commands.</returns>
    public static async Task<int> WorkAsync(IReadOnlyList<Client> admins, int projectsEach)
    {
        await Task.WhenAll(admins.Select(async admin =>
        {
            for (var i = 0; i < projectsEach; i++)
            {
                var key = await admin.CreateProjectAsync();
                await admin.AskAsync(AddSource, new { id = Ids.NewRandom(), key, source = Source });
                await admin.AskAsync(Activate, new { id = Ids.NewRandom(), key });
                var funding = new { sourceId = "own", amount = Kes("100000"), proof = key, valueDate = "2026-01-12" };
                await admin.AskAsync(Fund, new { id = Ids.NewRandom(), key, funding });
            }
        }));
        return admins.Count * projectsEach * 4;
    }

    /// <returns>Its key.</returns>
    public static async Task<string> CreateProjectAsync(this Client admin) =>
        (await admin.AskAsync(Create, new { id = Ids.NewRandom(), offer = NewOffer() }))
            .GetProperty("key").GetString()!;

    /// <summary>Enters more of the organization's own capital.</summary>
    public static async Task FundAsync(this Client admin, string key, DateOnly valueDate, string amount = "100000")
    {
        var funding = new { sourceId = "own", amount = Kes(amount), proof = Ids.NewRandom(), valueDate };
        var entry = await admin.AskAsync(Fund, new { id = Ids.NewRandom(), key, funding });
        if (entry.GetProperty("status").GetString() != "CONFIRMED")
            throw new InvalidOperationException($"An entry of capital is {entry}.");
    }

    public static string CodeOf(string secret) =>
        Totp.Code(Totp.Secret(secret), Totp.StepAt(TimeProvider.System.GetUtcNow()));

    private static async Task RegisterAsync(Client person, string field, string arguments)
    {
        person.Use(await person.ChangeAsync(
            $"""{field}(commandId: $id, {arguments}, password: "{Password}") {Tokens}"""));
        var secret = (await person.ChangeAsync("beginSecondFactor(commandId: $id) { secret }")).GetProperty("secret");
        var confirmed = await person.ChangeAsync($$"""
            confirmSecondFactor(commandId: $id, code: "{{CodeOf(secret.GetString()!)}}") { signedIn {{Tokens}} }
            """);
        person.Use(confirmed.GetProperty("signedIn"));
    }

    private static object NewOffer() => new
    {
        name = Ids.NewRandom(),
        isPublic = true,
        startDate = "2026-01-01",
        endDate = "2099-12-31",
        eligibilityCriteria = Criteria,
        amount = Kes("500000"),
        loanMinDuration = 3,
        loanMaxDuration = 12,
        loanMinAmount = Kes("5000"),
        loanMaxAmount = Kes("50000"),
        loanTerms = new { type = "DECLINING", interestRate = "18" },
    };

    private static object Source => new
    {
        id = "own",
        type = "BANK",
        networkName = "BANK",
        tokenName = "KES",
        tranche = "JUNIOR",
        fundingMinAmount = Kes("1000"),
        fundingMaxAmount = Kes("500000"),
    };

    private static object Kes(string amount) => new { amount, currency = "KES" };

    private const string Tokens = "{ accessToken refreshToken }";

    private const string Criteria = """
        {"version":1,"credentials":[{"id":"kyc","categories":["kyc"]}],"rule":{"==":[{"var":"kyc.aml_clear"},true]}}
        """;

    // Values are variables, as clients send them: a document with a text in it is validated at each request.
    private const string Create =
        "mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key } }";

    private const string AddSource = """
        mutation($id: ID!, $key: ID!, $source: FundingSourceInput!) {
          addProjectFunding(commandId: $id, key: $key, source: $source) { key } }
        """;

    private const string Activate =
        "mutation($id: ID!, $key: ID!) { activateProject(commandId: $id, key: $key) { key } }";

    private const string Fund = """
        mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) {
          fund(commandId: $id, projectKey: $key, funding: $funding) { status } }
        """;
}
