using System.Diagnostics;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Payments;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Host.Tests.Features.Rails;
using Growr.Node.Running;

namespace Growr.Benchmarks.Floors;

/// <summary>What applicants, agents and M-Pesa send to a filled organization.</summary>
internal sealed class GrowrLender(NodeProcess node, Office office, CancellationToken stop) : ILender, ITenantKeys
{
    private static readonly HttpClient Http = new();
    private readonly FilledLender _lender = office.Lender;
    private readonly Dictionary<int, Client> _agents = [];
    private readonly List<string> _arrived = [];
    private byte[] _codeKey = [];
    private Uri? _confirmation;
    private int _applicants, _payers;

    public NodeProcess Node => node;

    public Office Office => office;

    /// <summary>The last release does not ask whether an unusual amount is meant.</summary>
    public bool IsReleased { get; init; }

    public TimeSpan Processor => node.Processor;

    public int CompiledMethods => node.CompiledMethods;

    public async Task<Applicant> SignInAsync()
    {
        var member = _lender.Loans + Interlocked.Increment(ref _applicants) - 1;
        var (client, projectKey) = (await ClientOfAsync(member), _lender.ProjectOf(member));
        return new(
            () => client.AskAsync(Ask, new { id = Ids.NewRandom(), projectKey }),
            (request, presentations) => client.AskAsync(Apply, new
            {
                id = Ids.NewRandom(),
                form = new
                {
                    projectKey,
                    amount = new { amount = "20000", currency = "KES" },
                    duration = 6,
                    requestId = request.GetProperty("id"),
                    presentations,
                },
            }));
    }

    // Lists are answered only when the books have all that was acknowledged.
    public Task BookedAsync() => office.ListedAsync(_lender.Loans + _applicants);

    public async Task SignAgentsInAsync()
    {
        using var keys = KeyStore.OpenFile(Path.Combine(node.Folder, KeyStore.FileName));
        _codeKey = new TenantKeys(keys).BlindingKey(_lender.Tenant);
        foreach (var agent in Enumerable.Range(_lender.Members, FilledLender.Agents))
            _agents[agent] = await ClientOfAsync(agent);
    }

    /// <summary>Both requests of a cash repayment. The borrower's code is computed, as no phone gets it.</summary>
    public async Task RepayAsync()
    {
        var (member, id, amount) = (NextPayer(), Ids.NewRandom(), new { amount = "100", currency = "KES" });
        var agent = _lender.AgentOf(member);
        var request = IsReleased ? RequestCode.Replace(", isUnusual: true", "", StringComparison.Ordinal) : RequestCode;
        var payment = await _agents[agent].AskAsync(request, new { id, loan = _lender.LoanOf(member), amount });
        var key = new PaymentKey(payment.GetProperty("key").GetString()!);
        var command = new CommandId($"api:{Hash($"{_lender.UserOf(agent)}\0{id}")[..40]}");
        var code = new OneTimeCodes(this, "payment-code").Make(PaymentGateway.IdOf(_lender.Tenant, key), command);
        if (StatusOf(await _agents[agent].AskAsync(Confirm, new { id = Ids.NewRandom(), key, code })) != "CONFIRMED")
            throw new InvalidOperationException($"Payment {key} is not confirmed.");
    }

    /// <summary>The admin enters a repayment with its proof, always for a loan of the large project.</summary>
    public Task EnterRepaymentAsync()
    {
        var member = NextPayer();
        while (_lender.ProjectOf(member) != _lender.Project(0)) member = NextPayer();
        return office.EnterRepaymentAsync(member);
    }

    public async Task ConnectAsync(MomoSim provider)
    {
        var settings = MomoSim.MpesaSettings.Take(3).Select(one => new { name = one.Key, one.Value });
        var proposed = await office.Admin.AskAsync(Connect, new { id = Ids.NewRandom(), provider.Url, settings });
        var proposal = proposed.GetProperty("proposal").GetProperty("id").GetString();
        var approval = new { password = AdminWork.Password, reason = "Our paybill" };
        var rail = await office.Admin.AskAsync(ConfirmProvider, new { id = Ids.NewRandom(), proposal, approval });
        _confirmation = new(rail.GetProperty("confirmationUrl").GetString()!);
    }

    /// <summary>Reports money whose loan can be found only by the hash of the payer's number.</summary>
    public async Task ArriveAsync()
    {
        var proof = RandomNumberGenerator.GetHexString(12);
        using var answer = await Http.PostAsJsonAsync(_confirmation, new Dictionary<string, string>
        {
            ["TransID"] = proof,
            ["TransAmount"] = "100",
            ["BusinessShortCode"] = MomoSim.MpesaSettings["shortCode"],
            ["MSISDN"] = Hash(_lender.PhoneOf(NextPayer())[1..]),
        }, stop);
        answer.EnsureSuccessStatusCode();
        lock (_arrived) _arrived.Add(proof);
    }

    /// <summary>Waits until all money that was reported is booked.</summary>
    public async Task ArrivedAsync()
    {
        var began = Stopwatch.StartNew();
        foreach (var proof in Enumerable.Reverse(_arrived))
            while (await office.Admin.AskAsync(FindArrival, new { from = "MPESA", proof }) is var found
                && StatusOf(found) != "BOOKED")
                if (began.Elapsed < office.Admin.Patience) await Task.Delay(200, stop);
                else throw new TimeoutException($"An arrival is not booked: {found}");
        _arrived.Clear();
    }

    byte[] ITenantKeys.BlindingKey(TenantId tenant) => _codeKey;

    private int NextPayer() => office.Scattered(Interlocked.Increment(ref _payers));

    private async Task<Client> ClientOfAsync(int person)
    {
        var client = new Client([node], stop, _lender.TokenOf(person).Reveal());
        await client.RenewAsync();
        return client;
    }

    private static string? StatusOf(JsonElement answer) => answer.GetProperty("status").GetString();

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private const string Ask = """
        mutation($id: ID!, $projectKey: ID!) {
          createPresentationRequest(commandId: $id, projectKey: $projectKey) { id nonce audience } }
        """;

    private const string Apply =
        "mutation($id: ID!, $form: LoanFormInput!) { applyForLoan(commandId: $id, application: $form) { key status } }";

    private const string RequestCode = """
        mutation($id: ID!, $loan: ID!, $amount: MoneyInput!) {
          requestPaymentCode(commandId: $id, loanKey: $loan, amount: $amount, isUnusual: true) { key } }
        """;

    private const string Confirm = """
        mutation($id: ID!, $key: ID!, $code: String!) {
          confirmRepayment(commandId: $id, key: $key, code: $code) { status } }
        """;

    private const string Connect = """
        mutation($id: ID!, $url: String!, $settings: [RailSettingInput!]!) {
          connectRail(commandId: $id, provider: "MPESA", url: $url, settings: $settings) { proposal { id } } }
        """;

    private const string ConfirmProvider = """
        mutation($id: ID!, $proposal: ID!, $approval: SoleApprovalInput!) {
          confirmRail(commandId: $id, provider: "MPESA", proposalId: $proposal, approval: $approval) {
            confirmationUrl } }
        """;

    private const string FindArrival =
        "query($from: String!, $proof: String!) { arrival(provider: $from, proof: $proof) { status doubt } }";
}
