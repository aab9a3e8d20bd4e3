using System.Diagnostics;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>What the admin of a filled organization reads. Every answer is checked.</summary>
internal sealed class Office(Client admin, FilledLender lender, string tokenFile, CancellationToken stop)
{
    private string? _cursor, _month;
    private int _searches, _repayments;

    public Client Admin => admin;

    public FilledLender Lender => lender;

    /// <summary>Signs the admin in, and waits for the first complete list.</summary>
    public static async Task<Office> OpenAsync(
        NodeProcess[] nodes, FilledLender lender, CancellationToken stop, TimeSpan? patience = null)
    {
        var file = Fill.TokenFile(nodes[0].Folder, lender);
        var admin = new Client(nodes, stop, await File.ReadAllTextAsync(file, stop));
        admin.Patience = patience ?? admin.Patience;
        await admin.RenewAsync();
        var office = new Office(admin, lender, file, stop);
        await office.ListedAsync(lender.AllLoans);
        office.KeepToken();
        return office;
    }

    /// <summary>For the next start on this folder.</summary>
    public void KeepToken() => File.WriteAllText(tokenFile, admin.RefreshToken);

    /// <summary>Waits until the list counts so many loans.</summary>
    public async Task ListedAsync(int loans)
    {
        const string list = "{ loans(first: 20) { totalCount edges { node { key status } } } }";
        var began = Stopwatch.StartNew();
        for (; Total(await admin.AskAsync(list)) is var listed && listed != loans; await Task.Delay(50, stop))
            if (listed > loans || began.Elapsed > admin.Patience)
                throw new InvalidOperationException($"{listed} loans are listed instead of {loans}.");
    }

    /// <summary>Gives each project eight quarterly due days, and senior capital that is due on them.</summary>
    public async Task PromiseDaysAsync()
    {
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        var days = Enumerable.Range(1, 8).Select(n => new { on = today.AddMonths(3 * n), principalPercent = "12.5" });
        var amount = new { amount = "10000", currency = "KES" };
        foreach (var key in Enumerable.Range(0, lender.Projects).Select(number => lender.Project(number).Value))
        {
            await admin.AskAsync(SeniorSource, new { id = Ids.NewRandom(), key, amount });
            await admin.AskAsync(Terms, new { id = Ids.NewRandom(), key, terms = new { days, cureDays = 30 } });
            var funding = new { sourceId = "senior", amount, proof = Ids.NewRandom(), valueDate = today.AddDays(-2) };
            var entry = await admin.AskAsync(Fund, new { id = Ids.NewRandom(), key, funding });
            if (entry.GetProperty("status").GetString() != "CONFIRMED")
                throw new InvalidOperationException("The senior capital does not count.");
        }
    }

    /// <summary>The admin enters a repayment with its proof.</summary>
    public async Task EnterRepaymentAsync(int member)
    {
        // A repeated amount would wait for a second admin, and the last release has no argument that confirms it.
        var cents = Interlocked.Increment(ref _repayments);
        var amount = new { amount = $"{1 + cents / 100}.{cents % 100:D2}", currency = "KES" };
        var payment = await admin.AskAsync(
            AddRepayment, new { id = Ids.NewRandom(), loan = lender.LoanOf(member), amount, proof = Ids.NewRandom() });
        if (payment.GetProperty("status").GetString() != "CONFIRMED")
            throw new InvalidOperationException($"A repayment is {payment}.");
    }

    /// <summary>Imports new members with a running loan each.</summary>
    public async Task ImportAsync(int loans)
    {
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().ToOffset(Fill.ZoneOffset).Date);
        var people = Enumerable.Range(lender.Members + FilledLender.Agents, loans).ToList();
        await admin.PostAsync("/imports/members?dryRun=false",
            ["Name,Phone", .. people.Select(one => $"{FilledLender.NameOf(one)},{lender.PhoneOf(one)}")]);
        await admin.PostAsync($"/imports/loans?dryRun=false&on={today:O}&projectKey={lender.Project(0)}",
            RunningLoans(people.Select(one => (lender.PhoneOf(one), today.AddDays(1 + one % 27)))));
        await ListedAsync(lender.AllLoans + loans);
    }

    /// <summary>The lines of a list with a loan for each of these members.</summary>
    public static IEnumerable<string> RunningLoans(IEnumerable<(string Phone, DateOnly Due)> loans) =>
    [
        "Phone,Loan amount,Disbursement date,Instalments,Outstanding principal,Interest owed,Next due date",
        .. loans.Select(loan => $"{loan.Phone},8000,{loan.Due.AddMonths(-2):O},12,7400,0,{loan.Due:O}"),
    ];

    public Task TodayAsync() => admin.GetAsync("/office");

    /// <summary>The report of the open month, which must differ from the one before.</summary>
    public async Task ChangedMonthAsync()
    {
        var today = TimeProvider.System.GetUtcNow().ToOffset(Fill.ZoneOffset);
        var from = new DateOnly(today.Year, today.Month, 1);
        var report = (await admin.AskAsync(Report, new { from, until = from.AddMonths(1).AddDays(-1) })).GetRawText();
        _month = report != _month ? report : throw new InvalidOperationException("The report lacks a repayment.");
    }

    /// <summary>The next 50 loans; after the last ones the first again.</summary>
    public async Task PageAsync()
    {
        var page = await admin.AskAsync(Loans, new { after = _cursor });
        if (page.GetProperty("edges").GetArrayLength() != 50) throw new InvalidOperationException("A page is short.");
        var info = page.GetProperty("pageInfo");
        _cursor = info.GetProperty("hasNextPage").GetBoolean() ? info.GetProperty("endCursor").GetString() : null;
    }

    /// <summary>Looks for the loans of another family of five.</summary>
    public async Task SearchAsync()
    {
        var search = FilledLender.FamilyOf(Scattered(_searches++));
        if (Total(await admin.AskAsync(Loans, new { search })) is var found && found != 5 * (1 + lender.EndedEach))
            throw new InvalidOperationException($"{search} has {found} loans.");
    }

    /// <summary>Goes through all borrowers, in steps that leave no two of them side by side.</summary>
    public int Scattered(int number) => (int)(number * 7_919L % lender.Loans);

    private static int Total(JsonElement page) => page.GetProperty("totalCount").GetInt32();

    private const string AddRepayment = """
        mutation($id: ID!, $loan: ID!, $amount: MoneyInput!, $proof: String!) {
          addRepayment(commandId: $id, loanKey: $loan, amount: $amount, rail: BANK, proof: $proof) { status } }
        """;

    private const string SeniorSource = """
        mutation($id: ID!, $key: ID!, $amount: MoneyInput!) { addProjectFunding(commandId: $id, key: $key, source: {
          id: "senior", type: BANK, networkName: BANK, tokenName: "KES", tranche: SENIOR, interestRate: "9",
          leverageFactor: "4", fundingMinAmount: $amount, fundingMaxAmount: $amount }) { key } }
        """;

    private const string Terms = """
        mutation($id: ID!, $key: ID!, $terms: SeniorTermsInput!) {
          setSeniorTerms(commandId: $id, projectKey: $key, terms: $terms) { state } }
        """;

    private const string Fund = """
        mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) {
          fund(commandId: $id, projectKey: $key, funding: $funding) { status } }
        """;

    private const string Report = """
        query($from: Date!, $until: Date!) { periodReport(from: $from, until: $until) { currencies {
          accounts { account closing { amount } } classes { class loans principal { amount } } } } }
        """;

    private const string Loans = """
        query($after: String, $search: String) { loans(first: 50, after: $after, search: $search) {
          totalCount pageInfo { hasNextPage endCursor }
          edges { node { key status daysPastDue borrower { id name } outstandingAmount { amount currency } } } } }
        """;
}
