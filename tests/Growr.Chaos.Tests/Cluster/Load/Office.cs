using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>An organization with an admin, an agent and a project: lends to one new borrower after another.</summary>
internal sealed class Office(LoadBalancer balancer, Recorder recorder, SmsInbox inbox)
{
    public const string Password = "password: \"nine goats under the tree\"";

    private readonly Person _agent = new(balancer, recorder);

    public string Id { get; private set; } = "";

    public string Project { get; private set; } = "";

    public Person Admin { get; } = new(balancer, recorder);

    /// <summary>The pause before each step of a loan.</summary>
    public TimeSpan Pace { get; set; }

    public async Task OpenAsync(Person @operator)
    {
        var number = recorder.Next();
        var email = $"email: \"amina{number}@ahero.example\"";
        var made = await @operator.ChangeAsync("createOrganization", $$"""
            organization: { name: "Ahero {{number}}", legalName: "Ahero Growers", kind: COOPERATIVE, country: "KE",
              timeZone: "Africa/Nairobi", currency: "KES" }, admin: { name: "Amina", {{email}} }
            """, "id admin { otp }");
        Id = made.Text("id");
        await Admin.RegisterAsync("registerOriginator", $"{email}, otp: \"{made.Text("admin.otp")}\", {Password}");
        await Admin.AddSecondFactorAsync();
        await InviteAsync(_agent, "ORIGINATOR_AGENT", "registerOriginator");
        // Without interest, a loan costs the same when a run passes midnight.
        Project = await StepAsync(Admin, "createProject", $$"""
            offer: { name: "Dairy goats", description: "0", isPublic: true, startDate: "2020-01-01",
              endDate: "2099-12-31", amount: {{Kes(900_000_000)}}, loanMinDuration: 3, loanMaxDuration: 12,
              loanMinAmount: {{Kes(5_000)}}, loanMaxAmount: {{Kes(50_000)}}, approvalMode: MANUAL,
              loanTerms: { type: DECLINING, interestRate: "0" },
              eligibilityCriteria: {{JsonSerializer.Serialize(Criteria)}} }
            """);
        await StepAsync(Admin, "addProjectFunding", $$"""
            key: "{{Project}}", source: { id: "own", type: BANK, networkName: BANK, tokenName: "KES", tranche: JUNIOR,
              fundingMinAmount: {{Kes(1_000)}}, fundingMaxAmount: {{Kes(900_000_000)}} }
            """);
        await StepAsync(Admin, "activateProject", $"key: \"{Project}\"");
    }

    public string Describing(int number) => $$"""key: "{{Project}}", changes: { description: "{{number}}" }""";

    public async Task DescribeAsync(int number)
    {
        var command = recorder.Next();
        var shown = await Admin.AskAsync(
            Person.Mutation("updateProject", command, Describing(number), "organizationId"));
        recorder.CheckOwner(this, shown, "organizationId");
        recorder.Commands.Enqueue(new Acknowledged(Id, Admin.Id, command, "updateProject", $"{number}"));
    }

    /// <summary>One loan: capital comes in, is paid out in cash, and a part comes back in two payments.</summary>
    public async Task LendAsync()
    {
        var (borrower, number) = (new Person(balancer, recorder), recorder.Next());
        var amount = 5_000 + (number % 1_000);
        await StepAsync(Admin, "fund", $$"""
            projectKey: "{{Project}}",
            funding: { sourceId: "own", amount: {{Kes(6_000)}}, proof: "AHERO {{number}}", valueDate: "2024-01-12" }
            """, 6_000, "row { key }");
        var phone = await InviteAsync(borrower, "BORROWER", "registerBorrower");
        await Admin.ChangeAsync("assignBorrower", $"borrowerId: \"{borrower.Id}\", agentId: \"{_agent.Id}\"", "id");
        var loan = await ApplyAsync(borrower, amount);
        await StepAsync(Admin, "approveLoan", $"key: \"{loan}\"");
        var hash = (await borrower.AskAsync($$"""{ loanAgreement(key: "{{loan}}") { hash } }""")).Text("hash");
        await StepAsync(borrower, "signLoan", $"key: \"{loan}\", contractHash: \"{hash}\", {Pin}");
        var payout = await StepAsync(Admin, "addDisbursement", $"loanKey: \"{loan}\"");
        var code = await CodeAsync(phone, "RECEIVED");
        await StepAsync(_agent, "confirmDisbursement", $"key: \"{payout}\", code: \"{code}\"", amount);
        foreach (var part in (int[])[300 + (number % 97), 700])
        {
            var cash = await StepAsync(_agent, "requestPaymentCode", $"loanKey: \"{loan}\", amount: {Kes(part)}");
            code = await CodeAsync(phone, $"PAID {part}");
            await StepAsync(_agent, "confirmRepayment", $"key: \"{cash}\", code: \"{code}\"", part);
        }
    }

    public async Task<Balances> BalancesAsync()
    {
        var funds = await Admin.AskAsync($$"""{ funding(projectKey: "{{Project}}") { available { amount } } }""");
        var cash = await Admin.AskAsync("{ cashFloats { edges { node { collected { amount } } } } }");
        var collected = cash.GetProperty("edges").EnumerateArray().Sum(agent => agent.Number("node.collected.amount"));
        return new Balances(Id, funds.Number("available.amount"), collected);
    }

    private async Task<string> ApplyAsync(Person borrower, int amount)
    {
        await StepAsync(Admin, "issueVC", $$"""
            credential: { category: "community-membership", borrowerId: "{{borrower.Id}}", claims: { role: "MEMBER",
              organization_did: "did:web:ahero.example", member_since: "2021-05-20", standing: "GOOD" } }
            """, selection: "key: id");
        var request = await StepAsync(
            borrower, "createPresentationRequest", $"projectKey: \"{Project}\"", selection: "key: id");
        var shown = await borrower.ChangeAsync(
            "createVCPresentation", $"requestId: \"{request}\"", "all: presentations { credentialId text }");
        return await StepAsync(borrower, "applyForLoan", $$"""
            application: { projectKey: "{{Project}}", amount: {{Kes(amount)}}, duration: 6, requestId: "{{request}}",
              presentations: [
                { credentialId: "{{shown.Text("all.0.credentialId")}}", text: "{{shown.Text("all.0.text")}}" }] }
            """);
    }

    /// <returns>The person's phone number.</returns>
    private async Task<string> InviteAsync(Person person, string type, string register)
    {
        var phone = $"+25471{recorder.Next():0000000}";
        await Admin.ChangeAsync(
            "addMember", $$"""member: { type: {{type}}, name: "Chebet", phone: "{{phone}}" }""", "sentBy");
        var code = await CodeAsync(phone, "invites");
        await person.RegisterAsync(register, $"phone: \"{phone}\", otp: \"{code}\", {Pin}");
        return phone;
    }

    private Task<string> CodeAsync(string phone, string words)
    {
        recorder.LettersDue.Enqueue(phone);
        return inbox.CodeAsync(phone, words);
    }

    /// <returns>The key of what was made or changed.</returns>
    private async Task<string> StepAsync(
        Person person, string field, string arguments, int amount = 0, string selection = "key")
    {
        await Task.Delay(Pace, balancer.Stopping);
        var command = recorder.Next();
        var answer = await person.AskAsync(Person.Mutation(field, command, arguments, selection));
        var key = answer.Find("row.key") ?? answer.Text("key");
        recorder.Commands.Enqueue(new Acknowledged(Id, person.Id, command, field, key, amount));
        return key;
    }

    private static string Kes(int amount) => $$"""{ amount: "{{amount}}", currency: "KES" }""";

    private const string Pin = "pin: \"4829\"";

    private const string Criteria = """
        {"version": 1, "credentials": [{"id": "mem", "categories": ["community-membership"]}],
         "rule": {"==": [{"var": "mem.standing"}, "GOOD"]}}
        """;
}
