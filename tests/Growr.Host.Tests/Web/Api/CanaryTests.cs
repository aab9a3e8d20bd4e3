using System.Diagnostics.Metrics;
using System.Text;
using GraphQL.Types;
using Growr.Actors.Common;
using Growr.Features.Network;
using Growr.Features.Network.Following;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Following;
using Growr.Host.Tests.Features.Network.Guests;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

/// <summary>One borrower and one investor with values of their own in every field go through the whole story; then everybody else is searched for these values.</summary>
[Slow]
public sealed class CanaryTests
{
    private const string Name = "Zubenelgenubi Canary";
    private const string Phone = "+254798765432";

    /// <summary>Where her loan is sent.</summary>
    private const string Payout = "+254787246813";

    /// <summary>What she says of herself.</summary>
    private const string Village = "Alphecca-Canary";

    /// <summary>What her credentials say.</summary>
    private static readonly string[] Claims = CanaryCredentials.Values;

    /// <summary>What an investor is called, writes, and has money sent to.</summary>
    private static readonly string[] Investor = ["Vindemiatrix Fund", "vindemiatrix@canary.example", "Wirequestion", "Wireanswer", "KE99-CANARY-0042", "PIN-CANARY-A0017"];

    private static readonly string[] All = [Name, "Zubenelgenubi", Phone, Phone[1..], Payout[1..], Village, .. Claims, .. Investor];

    private readonly GrowrSchema _schema = new(Composition.Features);

    [Fact]
    public async Task Nothing_of_a_person_is_found_anywhere_but_with_herself()
    {
        using var metrics = new Heard();
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var errors = new HeardErrors(house.Node.Actors);
        var (borrower, ids, told) = await StoryAsync(house);
        var (investor, intent) = await InvestedAsync(house);
        ids = [.. ids, intent];
        var own = await AnswersAsync(house, investor, ids);
        Assert.All(Investor, value => Assert.Contains(value, own, StringComparison.Ordinal));

        // The search finds what is there: she herself reads what she was issued.
        var held = await borrower.DataAsync("{ listVC { id } me { name phone profile { value } } }");
        Assert.All((string[])[Name, Village], said => Assert.Contains(said, held.ToString(), StringComparison.Ordinal));
        var details = new StringBuilder();
        foreach (var credential in held.GetProperty("listVC").EnumerateArray())
            details.Append(await borrower.DataAsync("query($id: ID!) { getVCDetails(id: $id) { claims } }", new { id = LendingHouse.TextOf(credential, "id") }));
        Assert.All(Claims, claim => Assert.Contains(claim, details.ToString(), StringComparison.Ordinal));

        Search("what was declined or decided", told, All);
        foreach (var stranger in (ApiClient[])[house.Stranger, house.Investor, await house.MemberAsync("BORROWER", "+254798000001", by: house.Stranger), await house.MemberAsync("BORROWER", "+254798000002")])
            Search("answers to others", await AnswersAsync(house, stranger, ids), All);
        foreach (var colleague in (ApiClient[])[house.Admin, house.Agent, house.Operator])
            Search("answers to her organization", await AnswersAsync(house, colleague, ids), colleague == house.Admin ? [Village, .. Claims] : colleague == house.Agent ? [Village, .. Claims, .. Investor] : All);
        // The months go by after which public books tell of it.
        for (var month = 0; month < 3; month++) await house.NextMonthAsync();
        var rows = PublicBooks(house);
        Search("public books", string.Join('\n', rows), All);
        Search("the log", house.Log.ToString(), All);
        Search("metrics", metrics.Text, All);
        Search("errors", await errors.TextAsync(), All);
        var files = Directory.GetFiles(house.DataFolder, "*", SearchOption.AllDirectories).Where(file => Path.GetFileName(file) != "LOCK").ToList();
        Assert.Contains(files, file => Path.GetFileName(file) == "journal.db");
        // Events lie there as they are: what is sought would be found.
        Assert.Contains(files, file => Path.GetFileName(file).StartsWith("journal.db", StringComparison.Ordinal) && TextOf(file).Contains(ids[1], StringComparison.Ordinal));
        foreach (var file in files)
            Search(Path.GetFileName(file), TextOf(file), All);
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"interop: canary: {All.Length} values of a borrower and an investor were sought, and not found, in answers to 7 others, {rows.Count} public rows, log, metrics, errors and {files.Count} files");
    }

    [Fact]
    public async Task Nothing_of_a_borrower_reaches_a_peer_a_fund_or_a_mirror()
    {
        await using var house = new LendingHouse { Changed = usual => usual.In(TestNetwork.Usual) };
        var peers = new CanaryPeers(house);
        house.Node.Peers!.AnswerWith(peers);
        var network = TestNetwork.Trusting(house.Node) with { VisitEvery = TimeSpan.FromHours(1) };
        await using var fund = await new TestNode(house.Clock).StartAsync(network);
        await using var mirror = await new TestNode(house.Clock).StartAsync(network with { IsMirror = true });
        var tenant = new TenantId(house.Organization);
        var investor = await FundedInvestor.InAsync(fund.Gate, new(house.Gate, tenant), new(house.Project));
        var (_, ids, _) = await StoryAsync(house);
        await InvestedAsync(house);
        // With five borrowers her loan becomes public.
        for (var more = 0; more < 4; more++) await RunningLoan.InAsync(house, house.Project);
        house.Clock.GoTo(house.Clock.Today.AddDays(3));
        await new EndOfDay(house.Node, tenant).CloseAsync(house.Clock.Today.AddDays(-1));
        var books = house.Node.BooksOf(tenant);
        var loanRef = (string)books.Read("loans").Row($"l/{house.Project}/{ids[1]}")!["loanRef"]!;
        var published = books.Handles.Single(book => book.Kind is { Name: "loans", IsPublic: true }).Key;
        var followed = await fund.Gate.AskAsync(investor.Caller, new GetRemoteBook(investor.Deal.Id), TestGuest.Stop);
        Assert.True(CoreKey.TryParse(followed!.Key, out var ofInvestors));
        // Her pairwise name, her account, and the keys of her loan and payments.
        string[] secrets = [.. All, .. ids[1..]];

        foreach (var (node, book) in ((TestNode, CoreKey)[])[(fund, ofInvestors), (mirror, published)])
        {
            await investor.VisitUntilAsync(async () =>
            {
                await node.Gate.Get<RoundJob>().VisitNowAsync(house.Node.Did());
                using var copy = await node.Node.Copies.OpenAsync(book);
                var blocks = copy is null ? "" : CanaryPeers.BlocksOf(copy.Core);
                Search("a copied book", blocks, secrets);
                return blocks.Contains(loanRef, StringComparison.Ordinal);
            });
        }
        await peers.AskAllAsync(fund.Node, investor.Deal);
        Assert.Contains("repaidPrincipal", CanaryPeers.Decoded(peers.Text), StringComparison.Ordinal);
        Search("answers to peers", CanaryPeers.Decoded(peers.Text), secrets);
        foreach (var node in (TestNode[])[fund, mirror])
        {
            await node.StopAsync();
            var stored = string.Concat(
                Directory.GetFiles(node.DataFolder, "*", SearchOption.AllDirectories).Select(TextOf));
            Assert.Contains(loanRef, stored, StringComparison.Ordinal);
            Search("another node's folder and log", CanaryPeers.Decoded(stored + node.Log), secrets);
        }
    }

    private static async Task<(ApiClient Borrower, string[] Ids, string Told)> StoryAsync(LendingHouse house)
    {
        var (borrower, told) = (await house.MemberAsync("BORROWER", Phone, Name), new StringBuilder());
        var id = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        var version = (await house.Admin.DataAsync($$"""{ organization(id: "{{house.Organization}}") { version } }""")).GetProperty("organization").GetProperty("version").GetInt32();
        await house.Admin.DataAsync($$"""mutation { updateOrganization(commandId: "form", expectedVersion: {{version}}, changes: { profileForm: { consentVersion: "1", fields: [{ name: "village", kind: TEXT }] } }) { version } }""");
        await borrower.DataAsync($$"""mutation { updateUser(commandId: "said", expectedVersion: 1, changes: { consentVersion: "1", profile: [{ field: "village", value: "{{Village}}" }] }) { version } }""");
        foreach (var (category, claims) in CanaryCredentials.All)
            told.Append(await house.Admin.DataAsync("mutation($command: ID!, $credential: NewCredentialInput!) { issueVC(commandId: $command, credential: $credential) { id } }",
                new { command = house.NewCommand(), credential = new { category, borrowerId = id, claims } }));
        // Somebody tries her number, and the admin invites her once more.
        told.Append(await house.Public.AskAsync($$"""mutation { loginByPhone(phone: "{{Phone}}", pin: "5937") { accessToken } }"""));
        told.Append(await house.Admin.AskAsync($$"""mutation { addMember(commandId: "again", member: { type: BORROWER, name: "{{Name}}", phone: "{{Phone}}" }) { otp } }"""));
        told.Append(await borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await ApplicationAsync(house, borrower, "60000") }));
        var applied = (await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await ApplicationAsync(house, borrower, "20000") })).GetProperty("applyForLoan");
        var loan = LendingHouse.TextOf(applied, "key");
        await house.SignedAsync(borrower, loan);
        var sent = (await house.Admin.DataAsync($$"""mutation { addDisbursement(commandId: "send", loanKey: "{{loan}}") { key facts { target } } }""")).GetProperty("addDisbursement");
        Assert.Equal(Payout, LendingHouse.TextOf(sent, "facts", "target"));
        var payout = LendingHouse.TextOf(sent, "key");
        told.Append(await house.SecondAdmin.DataAsync($$"""mutation { confirmDisbursement(commandId: "sent", key: "{{payout}}", proof: "QX-SENT-1") { status } }"""));
        var served = (await house.Agent.DataAsync($$"""mutation { requestServiceOtp(commandId: "goat", key: "{{loan}}", service: "Goat", quantity: 1) { services { key } } }""")).GetProperty("requestServiceOtp").GetProperty("services")[0];
        var service = LendingHouse.TextOf(served, "key");
        told.Append(await house.Agent.DataAsync($$"""mutation { confirmService(commandId: "goat-came", key: "{{loan}}", serviceKey: "{{service}}", otp: "{{await LendingHouse.CodeAsync(borrower, service)}}") { status } }"""));
        var payoff = LendingHouse.TextOf(await borrower.DataAsync($$"""{ getPayoff(key: "{{loan}}") { amount { amount } } }"""), "getPayoff", "amount", "amount");
        var payment = LendingHouse.TextOf(await house.Agent.DataAsync($$"""mutation { requestPaymentCode(commandId: "cash", loanKey: "{{loan}}", amount: { amount: "{{payoff}}", currency: "KES" }) { key } }"""), "requestPaymentCode", "key");
        told.Append(await house.Agent.DataAsync($$"""mutation { confirmRepayment(commandId: "paid", key: "{{payment}}", code: "{{await LendingHouse.CodeAsync(borrower, payment)}}") { status } }"""));
        return (borrower, [house.Project, loan, payout, payment, service, id, LendingHouse.TextOf(applied, "userDid")], told.ToString());
    }

    /// <summary>An investor asks, is invited, signs and pays.</summary>
    private static async Task<(ApiClient Investor, string Intent)> InvestedAsync(LendingHouse house)
    {
        var investor = await house.MemberAsync("INVESTOR", Investor[1], Investor[0]);
        var intent = LendingHouse.TextOf(await investor.DataAsync($$"""mutation { requestInvitation(commandId: "ask", projectKey: "{{house.Project}}", message: "{{Investor[2]}}") { id } }"""), "requestInvitation", "id");
        await house.Admin.DataAsync($$"""mutation { inviteInvestor(commandId: "invite-canary", projectKey: "{{house.Project}}", investorId: "{{await Deals.IdAsync(investor)}}", note: "{{Investor[3]}}") { otp } }""");
        var contract = await house.AcceptedAsync(investor, intent, new { amount = LendingHouse.Kes("5000"), sourceId = "own", investorAddress = Investor[4], taxData = Investor[5] });
        await investor.DataAsync(Deals.Sign(house, intent, LendingHouse.TextOf(contract, "hash"), $"password: \"{ApiClient.Password}\""));
        await house.PayInAsync(house.Project, intent);
        return (investor, intent);
    }

    /// <summary>What her record shows for a new request.</summary>
    private static async Task<object> ApplicationAsync(LendingHouse house, ApiClient borrower, string amount)
    {
        var request = LendingHouse.TextOf(await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "{{house.NewCommand()}}", projectKey: "{{house.Project}}") { id } }"""), "createPresentationRequest", "id");
        var shown = await borrower.DataAsync($$"""mutation { createVCPresentation(commandId: "{{house.NewCommand()}}", requestId: "{{request}}") { presentations { credentialId text } } }""");
        return new { projectKey = house.Project, amount = LendingHouse.Kes(amount), duration = 6, requestId = request, presentations = shown.GetProperty("createVCPresentation").GetProperty("presentations"), payoutTo = new { rail = "MOBILE_MONEY", target = Payout } };
    }

    private static List<string> PublicBooks(LendingHouse house)
    {
        var rows = house.Node.BooksOf(new TenantId(house.Organization)).Handles.Where(handle => handle.Kind.IsPublic)
            .SelectMany(handle => handle.Read().Rows().Select(row => $"{row.Key} {row.Value.ToJsonString()}")).ToList();
        Assert.Contains(rows, row => row.Contains(house.Project, StringComparison.Ordinal));
        return rows;
    }

    /// <summary>Everything a caller can read: each query of the schema and each page, with each id.</summary>
    private async Task<string> AnswersAsync(LendingHouse house, ApiClient client, string[] ids)
    {
        var answers = new StringBuilder();
        _schema.Initialize();
        foreach (FieldType field in _schema.Query.Fields)
            foreach (var id in SchemaCall.TakesIds(field) ? ids : ids[..1])
            {
                var call = SchemaCall.Of("query", field, id, house.NewCommand());
                answers.Append(await client.AskAsync(call.Query, call.Variables));
            }
        // Investors belong to the node, so its operator's audit log calls them by name.
        foreach (var (place, page) in await Portals.PageAccessTests.AllAsync(client, ids))
            answers.Append(client == house.Operator && place is ("/audit?" or "/node/audit?")
                ? (page.Html + page.Text).Replace(Investor[0], "", StringComparison.Ordinal)
                : page.Html + page.Text);
        return answers.ToString();
    }

    internal static string TextOf(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var reader = new StreamReader(file, Encoding.Latin1);
        return reader.ReadToEnd();
    }

    private static void Search(string where, string text, string[] values)
    {
        // With invariant globalization, a search that ignores case is not vectorized.
        var upper = text.ToUpperInvariant();
        foreach (var value in values)
            if (upper.IndexOf(value.ToUpperInvariant(), StringComparison.Ordinal) is >= 0 and var at)
                Assert.Fail($"{where}: {text[Math.Max(0, at - 300)..(at + value.Length)]}");
    }

    /// <summary>Everything that this process measures, with its tags.</summary>
    private sealed class Heard : IDisposable
    {
        private readonly MeterListener _listener = new();
        private readonly HashSet<string> _words = [];

        public Heard()
        {
            _listener.InstrumentPublished = (instrument, listener) => listener.EnableMeasurementEvents(instrument);
            _listener.SetMeasurementEventCallback<long>(Note);
            _listener.SetMeasurementEventCallback<int>(Note);
            _listener.SetMeasurementEventCallback<double>(Note);
            _listener.Start();
        }

        public string Text
        {
            get
            {
                _listener.RecordObservableInstruments();
                lock (_words) return string.Join(' ', _words);
            }
        }

        public void Dispose() => _listener.Dispose();

        private void Note<T>(Instrument instrument, T measurement, ReadOnlySpan<KeyValuePair<string, object?>> tags, object? state)
        {
            lock (_words)
            {
                _words.Add(instrument.Name);
                foreach (var tag in tags) _words.Add($"{tag.Key}={tag.Value}");
            }
        }
    }
}
