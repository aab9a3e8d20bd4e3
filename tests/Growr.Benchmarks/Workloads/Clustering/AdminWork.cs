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
                await admin.AskAsync(AddSource, new { id = Ids.NewRandom(), key });
                await admin.AskAsync(Activate, new { id = Ids.NewRandom(), key });
                await admin.AskAsync(Fund, new { id = Ids.NewRandom(), key, proof = key });
            }
        }));
        return admins.Count * projectsEach * 4;
    }

    /// <returns>Its key.</returns>
    public static async Task<string> CreateProjectAsync(this Client admin) =>
        (await admin.AskAsync(Create, new { id = Ids.NewRandom(), name = Ids.NewRandom(), criteria = Criteria }))
            .GetProperty("key").GetString()!;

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

    private const string Tokens = "{ accessToken refreshToken }";

    private const string Criteria = """
        {"version":1,"credentials":[{"id":"kyc","categories":["kyc"]}],"rule":{"==":[{"var":"kyc.aml_clear"},true]}}
        """;

    private const string Create = """
        mutation($id: ID!, $name: String!, $criteria: String!) { createProject(commandId: $id, offer: {
          name: $name, isPublic: true, startDate: "2026-01-01", endDate: "2099-12-31", eligibilityCriteria: $criteria,
          amount: { amount: "500000", currency: "KES" }, loanMinDuration: 3, loanMaxDuration: 12,
          loanMinAmount: { amount: "5000", currency: "KES" }, loanMaxAmount: { amount: "50000", currency: "KES" },
          loanTerms: { type: DECLINING, interestRate: "18" } }) { key } }
        """;

    private const string AddSource = """
        mutation($id: ID!, $key: ID!) { addProjectFunding(commandId: $id, key: $key, source: {
          id: "own", type: BANK, networkName: BANK, tokenName: "KES", tranche: JUNIOR,
          fundingMinAmount: { amount: "1000", currency: "KES" },
          fundingMaxAmount: { amount: "500000", currency: "KES" } }) { key } }
        """;

    private const string Activate =
        "mutation($id: ID!, $key: ID!) { activateProject(commandId: $id, key: $key) { key } }";

    private const string Fund = """
        mutation($id: ID!, $key: ID!, $proof: String!) { fund(commandId: $id, projectKey: $key, funding: {
          sourceId: "own", amount: { amount: "100000", currency: "KES" }, proof: $proof, valueDate: "2026-01-12"
          }) { status } }
        """;
}
