using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>An organization with two admins, an agent and a project: lends to one new borrower after another.</summary>
internal sealed class Office(LoadBalancer balancer, Recorder recorder, SmsInbox inbox, Paybill paybill)
{
    public const string Password = "password: \"nine goats under the tree\"";

    public Paybill Paybill => paybill;

    /// <summary>Whether the next loan goes by mobile money; the one after it goes the other way.</summary>
    public bool IsMobile { get; set; }

    public string Id { get; private set; } = "";

    public string Project { get; private set; } = "";

    public Person Admin { get; } = new(balancer, recorder);

    public Person SecondAdmin { get; } = new(balancer, recorder);

    public Person Agent { get; } = new(balancer, recorder);

    /// <summary>The last two loans that have made their own payments.</summary>
    public SignedLoan[] NewestLoans { get; private set; } = [];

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
        await Admin.RegisterAdminAsync(email, made.Text("admin.otp"));
        email = $"email: \"baraka{number}@ahero.example\"";
        var second = await @operator.ChangeAsync("addMember", $$"""
            member: { type: ORIGINATOR_ADMIN, organizationId: "{{Id}}", name: "Baraka", {{email}} }
            """, "otp");
        await SecondAdmin.RegisterAdminAsync(email, second.Text("otp"));
        await Admin.ChangeAsync("updateOrganization", $$"""
            changes: { agentCashMax: {{Kes(900_000_000)}} },
            expectedVersion: {{(await ReadAsync("version")).Text("version")}}
            """, "id");
        await ConnectAsync();
        await InviteAsync(Agent, "ORIGINATOR_AGENT", "registerOriginator");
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
        await StepAsync(Admin, "addProjectFunding", $$"""
            key: "{{Project}}", source: { id: "senior", type: BANK, networkName: BANK, tokenName: "KES",
              tranche: SENIOR, interestRate: "0", leverageFactor: "4", bank: { name: "Ahero", account: "0110 4422" },
              fundingMinAmount: {{Kes(1_000)}}, fundingMaxAmount: {{Kes(900_000)}} }
            """);
        await StepAsync(Admin, "activateProject", $"key: \"{Project}\"");
    }

    public Task<JsonElement> ReadAsync(string field) =>
        Admin.AskAsync($$"""{ organization(id: "{{Id}}") { {{field}} } }""");

    public async Task<string> BusinessDateAsync() => (await ReadAsync("businessDate")).Text("businessDate");

    public async Task ConnectAsync()
    {
        var rail = await Admin.ChangeAsync("connectRail", paybill.Settings, "provider proposal { id }");
        if (rail.GetProperty("proposal") is { ValueKind: JsonValueKind.Object } proposal)
            await SecondAdmin.ChangeAsync("confirmRail",
                $"provider: \"{rail.Text("provider")}\", proposalId: \"{proposal.Text("id")}\"", "provider");
    }

    public string Describing(int number) => $$"""key: "{{Project}}", changes: { description: "{{number}}" }""";

    public async Task DescribeAsync(int number)
    {
        var command = recorder.Next();
        var shown = await Admin.AskAsync(
            Person.Mutation("updateProject", command, Describing(number), "organizationId"), isMeasured: true);
        recorder.CheckOwner(this, shown, "organizationId");
        recorder.Commands.Enqueue(new Acknowledged(Id, Admin.Id, command, "updateProject", $"{number}"));
    }

    /// <summary>One loan: capital comes in, is paid out, and a part comes back in two payments.</summary>
    public async Task LendAsync()
    {
        var (isMobile, loan) = (IsMobile, await SignedAsync(IsMobile));
        IsMobile = !isMobile;
        await (isMobile ? SendAsync(loan) : HandOverAsync(loan));
        recorder.NewsDue.Enqueue(new(loan.Phone, News.PaidOut));
        foreach (var part in (int[])[300 + (loan.Amount % 97), 700])
        {
            await (isMobile ? ArriveAsync(loan, part, $"TL{recorder.Next():00000000}") : CollectAsync(loan, part));
            recorder.NewsDue.Enqueue(new(loan.Phone, News.Received));
        }
        NewestLoans = [.. NewestLoans.TakeLast(1), loan];
    }

    public async Task<SignedLoan> SignedAsync(bool isMobile)
    {
        var (borrower, number) = (new Person(balancer, recorder), recorder.Next());
        var amount = 5_000 + (number % 1_000);
        await StepAsync(Admin, "fund", $$"""
            projectKey: "{{Project}}",
            funding: { sourceId: "own", amount: {{Kes(6_000)}}, proof: "AHERO {{number}}", valueDate: "2024-01-12" }
            """, 6_000, "row { key }");
        var phone = await InviteAsync(borrower, "BORROWER", "registerBorrower");
        await Admin.ChangeAsync("assignBorrower", $"borrowerId: \"{borrower.Id}\", agentId: \"{Agent.Id}\"", "id");
        var loan = await ApplyAsync(borrower, amount, isMobile ? $"MOBILE_MONEY, target: \"{phone}\"" : "CASH");
        await StepAsync(Admin, "approveLoan", $"key: \"{loan}\"");
        var hash = (await borrower.AskAsync($$"""{ loanAgreement(key: "{{loan}}") { hash } }""")).Text("hash");
        await StepAsync(borrower, "signLoan", $"key: \"{loan}\", contractHash: \"{hash}\", {Pin}");
        return new(loan, borrower.Id, phone, amount);
    }

    /// <summary>An account is stored outside the journal, and no later step would miss this one.</summary>
    public async Task AddPersonAsync()
    {
        await RestAsync(paces: 2);
        var phone = NewPhone();
        var added = await Admin.ChangeAsync(
            "addMember", $$"""member: { type: BORROWER, name: "Wanjiru", phone: "{{phone}}" }""", "user { id }");
        recorder.Invited.Enqueue(added.Text("user.id"));
        recorder.LettersDue.Enqueue(phone);
    }

    public Task<string> OrderAsync(SignedLoan loan) => StepAsync(Admin, "addDisbursement", $"loanKey: \"{loan.Key}\"");

    /// <summary>The node pays a loan out, and the provider's answer confirms that.</summary>
    public async Task SendAsync(SignedLoan loan, string? payment = null)
    {
        payment ??= await OrderAsync(loan);
        await StepAsync(SecondAdmin, "sendPayout", $"key: \"{payment}\"", loan.Amount);
        recorder.TransfersDue.Enqueue(new(loan.Phone, loan.Amount));
        await SlowlyUntilAsync($"the payout {payment} counts", async () =>
        {
            // The log of answers then shows at which step a payout waits.
            await Admin.AskAsync($$"""{ payout(key: "{{payment}}") { status doubt } }""");
            var shown = await Admin.AskAsync($$"""{ payment(key: "{{payment}}") { status } }""");
            return shown.Text("status") == "CONFIRMED";
        });
    }

    /// <summary>The borrower pays to the paybill, which reports that until it is booked.</summary>
    public async Task ArriveAsync(SignedLoan loan, int amount, string receipt)
    {
        var arrival = default(JsonElement);
        await SlowlyUntilAsync($"{receipt} is booked", async () =>
        {
            await paybill.PayAsync(receipt, loan.Phone, amount);
            arrival = await Admin.AskAsync(
                $$"""{ arrival(provider: "MPESA", proof: "{{receipt}}") { status paymentKey } }""");
            return arrival.Find("status") == "BOOKED";
        });
        recorder.Commands.Enqueue(new Acknowledged(Id, "", 0, Checker.Paybill, arrival.Text("paymentKey"), amount));
    }

    public async Task<Balances> BalancesAsync()
    {
        var funds = await Admin.AskAsync($$"""{ funding(projectKey: "{{Project}}") { available { amount } } }""");
        var cash = await Admin.AskAsync("{ cashFloats { edges { node { collected { amount } } } } }");
        var collected = cash.All("edges").Sum(agent => agent.Number("node.collected.amount"));
        var own = await Agent.AskAsync("{ agentCash { edges { node { total { amount } } } } }");
        return new Balances(Id, funds.Number("available.amount"), collected, own.Number("edges.0.node.total.amount"));
    }

    private async Task HandOverAsync(SignedLoan loan)
    {
        var payout = await OrderAsync(loan);
        var code = await CodeAsync(loan.Phone, "RECEIVED");
        await StepAsync(Agent, "confirmDisbursement", $"key: \"{payout}\", code: \"{code}\"", loan.Amount);
    }

    private async Task CollectAsync(SignedLoan loan, int amount)
    {
        var cash = await StepAsync(Agent, "requestPaymentCode", $"loanKey: \"{loan.Key}\", amount: {Kes(amount)}");
        var code = await CodeAsync(loan.Phone, $"PAID {amount}");
        await StepAsync(Agent, "confirmRepayment", $"key: \"{cash}\", code: \"{code}\"", amount);
    }

    /// <summary>It ends early when the run is over.</summary>
    public async Task RestAsync(int paces)
    {
        while (paces-- > 0)
            await Task.Delay(Pace, balancer.Stopping);
    }

    public Task SlowlyUntilAsync(string what, Func<Task<bool>> isSo) => Wait.UntilAsync(what, async () =>
    {
        await Task.Delay(700, balancer.Stopping);
        return await isSo();
    });

    private async Task<string> ApplyAsync(Person borrower, int amount, string rail)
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
              payoutTo: { rail: {{rail}} }, presentations: [
                { credentialId: "{{shown.Text("all.0.credentialId")}}", text: "{{shown.Text("all.0.text")}}" }] }
            """);
    }

    /// <returns>The person's phone number.</returns>
    private async Task<string> InviteAsync(Person person, string type, string register)
    {
        var phone = NewPhone();
        // The agent is the second person for the cash that the first admin orders.
        await (person == Agent ? SecondAdmin : Admin).ChangeAsync(
            "addMember", $$"""member: { type: {{type}}, name: "Chebet", phone: "{{phone}}" }""", "sentBy");
        var code = await CodeAsync(phone, "invites");
        await person.RegisterAsync(register, $"phone: \"{phone}\", otp: \"{code}\", {Pin}");
        return phone;
    }

    private string NewPhone() => $"+25471{recorder.Next():0000000}";

    private Task<string> CodeAsync(string phone, string words)
    {
        recorder.LettersDue.Enqueue(phone);
        return inbox.CodeAsync(phone, words);
    }

    /// <returns>The key of what was made or changed.</returns>
    public async Task<string> StepAsync(
        Person person, string field, string arguments, int amount = 0, string selection = "key")
    {
        await Task.Delay(Pace, balancer.Stopping);
        var command = recorder.Next();
        var answer = await person.AskAsync(Person.Mutation(field, command, arguments, selection));
        var key = answer.Find("row.key") ?? answer.Text("key");
        recorder.Commands.Enqueue(new Acknowledged(Id, person.Id, command, field, key, amount));
        return key;
    }

    public static string Kes(decimal amount) => $$"""{ amount: "{{amount}}", currency: "KES" }""";

    private const string Pin = "pin: \"4829\"";

    private const string Criteria = """
        {"version": 1, "credentials": [{"id": "mem", "categories": ["community-membership"]}],
         "rule": {"==": [{"var": "mem.standing"}, "GOOD"]}}
        """;
}

internal sealed record SignedLoan(string Key, string Borrower, string Phone, int Amount);
