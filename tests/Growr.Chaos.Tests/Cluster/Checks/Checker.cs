namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// Compares what was promised with what is stored. It uses no code of the node.
/// <para>
/// Each line of a sheet is posted once, and its agent holds exactly the acknowledged cash. The fund and the lender have
/// each investment, payment and refund once, and the fund has had no warning but UNCONFIRMED. A backup is finished
/// after the last fault, and all listed ones pass verification; a short run takes any, and verifies the newest.
/// </para>
/// </summary>
internal static class Checker
{
    public static IEnumerable<Finding> Check(Evidence evidence) =>
    [
        .. Journal(evidence), .. Books(evidence), .. Heads(evidence), .. Accounts(evidence),
        .. Compare("transfer", evidence.TransfersDue, evidence.Transfers.Select(one => one with { Receipt = "" })),
        .. evidence.Balances.SelectMany(balances => Money(evidence, balances)),
        .. Compare("line of a sheet", evidence.LinesDue, BookedLines(evidence)),
        .. Fund(evidence), .. Backups(evidence),
    ];

    public static IEnumerable<Finding> Journal(Evidence evidence)
    {
        var manifests = Traces.Values.Select(trace => trace.Event).ToHashSet();
        var byClients = evidence.Events.ToLookup(stored =>
            manifests.Contains(stored.Manifest) && stored.Command.StartsWith("api:", StringComparison.Ordinal));
        // One activation begins a change for each source of capital.
        var steps = byClients[false].Where(stored => stored.Manifest != "projects.funding-change-begun")
            .Select(stored => (stored.Entity, stored.Manifest, stored.Command)).ToList();
        return
        [
            .. Compare(
                "event",
                evidence.Commands.Where(command => command.Field is not (Paybill or Line))
                    .Select(command => (command.Tenant, Traces[command.Field].Event, command.StoredId)),
                byClients[true].Select(stored => (stored.Tenant, stored.Manifest, stored.Command))),
            .. Compare("step", steps.Distinct(), steps),
            .. evidence.Events.GroupBy(stored => stored.Entity, stored => (int)stored.Number).SelectMany(numbers =>
                Compare($"{numbers.Key}, event number", Enumerable.Range(1, numbers.Max()), numbers)),
        ];
    }

    private static IEnumerable<Finding> Books(Evidence evidence) =>
        Compare(
            "row",
            evidence.Commands.SelectMany(command =>
                Traces[command.Field].Rows.Select(row => (command.Tenant, $"{row} {command.Key}"))),
            evidence.Books.SelectMany(book => Facts(book).Select(fact => (book.Tenant, fact))));

    /// <summary>A row that is written again for another reason, with other content, repeats no fact.</summary>
    private static IEnumerable<string> Facts(Book book)
    {
        var previous = new Dictionary<string, (string? Fact, string Content)>();
        foreach (var row in book.Rows)
        {
            var (fact, content) = (FactOf(book, row), row.Value.GetRawText());
            var before = previous.GetValueOrDefault(row.Key);
            if (fact is not null && (fact != before.Fact || content == before.Content))
                yield return fact;
            previous[row.Key] = (fact, content);
        }
    }

    private static string? FactOf(Book book, Row row) => (book.IsPublic, row.Key.Split('/')) switch
    {
        (false, ["p", var project]) when row.Value.Text("description") == "0" => $"CREATED {project}",
        (false, ["p", _]) => $"DESCRIBED {row.Value.Text("description")}",
        (true, ["p", var project]) when row.Value.Text("description") == "0" => $"OFFERED {project}",
        (true, ["p", _]) => $"PUBLISHED {row.Value.Text("description")}",
        (false, ["f", ..]) when row.Value.Text("status") == "CONFIRMED" => $"FUNDED {row.Value.Text("key")}",
        (false, ["le", var loan, _]) => $"{row.Value.Text("type")} {row.Value.Find("data.paymentKey") ?? loan}",
        (false, ["pay", _, var payment]) => $"{row.Value.Text("status")} {payment}",
        _ => null,
    };

    private static IEnumerable<Finding> Heads(Evidence evidence)
    {
        var hashes = evidence.Books.ToDictionary(book => book.Key, book => book.TreeHashes);
        return evidence.Heads
            .Where(head => head.Fork != 0 || hashes[head.Book].ElementAtOrDefault(head.Length - 1) != head.TreeHash)
            .Select(head => new Finding(Harm.Forked, $"{head} is not a prefix of the final book"));
    }

    // A gateway drops a message with a key that it knows. With another key, or another code, it is a second one.
    private static IEnumerable<Finding> Accounts(Evidence evidence) =>
    [
        .. Compare("user", [.. evidence.SessionsGiven.Select(session => session.User), .. evidence.Invited],
            evidence.Users),
        .. Compare("open", evidence.SessionsGiven, evidence.Sessions),
        .. Compare("letter to", evidence.LettersDue,
            evidence.Letters.Distinct().Where(letter => letter.HasCode).Select(letter => letter.To)),
        .. Compare("message", evidence.NewsDue,
            from letter in evidence.Letters.Distinct()
            from words in (string[])[News.PaidOut, News.Received]
            where !letter.HasCode && letter.Text.Contains(words, StringComparison.Ordinal)
            select new News(letter.To, words)),
    ];

    /// <summary>The repayments in the loans' book that the payments' book knows as those of a sheet.</summary>
    private static IEnumerable<SheetLine> BookedLines(Evidence evidence)
    {
        var rows = evidence.Books.Where(book => !book.IsPublic).SelectMany(book => book.Rows).ToList();
        var payments = rows.Where(row => row.Value.Find("method") == "SHEET").DistinctBy(row => row.Key);
        return
            from row in rows
            where row.Key is ['l', 'e', '/', ..] && row.Value.Text("type") == "REPAYMENT"
            join payment in payments on row.Value.Text("data.paymentKey") equals payment.Key.Split('/')[^1]
            select new SheetLine(row.Key.Split('/')[1], payment.Value.Number("amount"));
    }

    // Every lender is honest, so the only fair warning is that a refund waits for the fund's word.
    private static IEnumerable<Finding> Fund(Evidence evidence) =>
    [
        .. Compare("the fund's investment in", evidence.Invested.Projects, evidence.AtFund.Projects),
        .. Compare("the lender's investor in", evidence.Invested.Projects, evidence.AtLenders.Projects),
        .. Compare("in the fund's ledger,", evidence.Invested.Items, evidence.AtFund.Items),
        .. Compare("in the lender's ledger,", evidence.Invested.Items, evidence.AtLenders.Items),
        .. from warning in evidence.Warnings
           where warning.Code != "UNCONFIRMED"
           let isFork = warning.Code is "CONFLICT" or "FORKED" or "DIFFERS" or "RESTARTED"
           select new Finding(isFork ? Harm.Forked : Harm.Stale, $"the fund has shown {warning}"),
    ];

    private static IEnumerable<Finding> Backups(Evidence evidence) => evidence.Backups is []
        ? [new Finding(Harm.Lost, "there is no backup")]
        : from backup in evidence.Backups
          where backup.Fault is not null
          select new Finding(Harm.Lost, $"{backup.Name} counts as a backup, but fails its check: {backup.Fault}");

    private static IEnumerable<Finding> Money(Evidence evidence, Balances api)
    {
        var (funded, lent) = (Moved("fund"), Moved("confirmDisbursement") + Moved("sendPayout"));
        var cash = Moved("confirmRepayment") + Moved(Line);
        var repaid = cash + Moved(Paybill) + Moved("addRepayment");
        var loans = evidence.Books.Where(book => book.Tenant == api.Tenant && !book.IsPublic)
            .SelectMany(book => book.Rows).Where(row => row.Key is ['l', '/', ..]).GroupBy(row => row.Key);
        (string What, decimal Expected, decimal Found)[] sums =
        [
            Events("funding.received", funded),
            Events("funding.repaid", Moved("refund")),
            Events("funding.funds-disbursed", lent),
            Events("loans.disbursed", lent),
            Events("funding.collection-registered", repaid),
            Events("loans.repayment-registered", repaid),
            ("available funds", funded - Moved("refund") - lent + repaid, api.Available),
            ("collected cash", cash, api.Collected),
            ("the agent's cash", cash, api.Held),
            ("the loan book", lent - repaid, loans.Sum(loan => loan.Last().Value.Number("outstandingPrincipal"))),
        ];
        return sums.Where(sum => sum.Expected != sum.Found).Select(sum =>
            new Finding(Harm.Unbalanced, $"{sum.What} of {api.Tenant}: {sum.Found} instead of {sum.Expected}"));

        decimal Moved(string field) =>
            evidence.Commands.Where(one => one.Field == field && one.Tenant == api.Tenant).Sum(one => one.Amount);

        (string, decimal, decimal) Events(string manifest, decimal expected) => (manifest, expected,
            evidence.Events.Where(one => one.Manifest == manifest && one.Tenant == api.Tenant).Sum(one => one.Amount));
    }

    /// <summary>Whatever is found less often than expected is lost; more often, doubled.</summary>
    private static IEnumerable<Finding> Compare<T>(string what, IEnumerable<T> expected, IEnumerable<T> found)
    {
        var (due, there) = (expected.ToLookup(one => one), found.ToLookup(one => one));
        return
            from key in due.Concat(there).Select(same => same.Key).Distinct()
            let times = (Due: due[key].Count(), There: there[key].Count())
            where times.Due != times.There
            select new Finding(
                times.There < times.Due ? Harm.Lost : Harm.Doubled,
                $"{what} {key}: {times.There} instead of {times.Due}");
    }

    /// <summary>In place of a mutation, for money that the provider has taken.</summary>
    public const string Paybill = "paybill";

    /// <summary>In place of a mutation, for the payment that a line of a sheet has become.</summary>
    public const string Line = "line";

    /// <summary>What each mutation leaves in the journal and in the books.</summary>
    private static readonly Dictionary<string, (string Event, string[] Rows)> Traces = new()
    {
        ["createProject"] = ("projects.created", ["CREATED"]),
        ["addProjectFunding"] = ("projects.funding-added", []),
        ["activateProject"] = ("projects.activated", ["OFFERED"]),
        ["updateProject"] = ("projects.updated", ["DESCRIBED", "PUBLISHED"]),
        ["fund"] = ("funding.announced", ["FUNDED"]),
        ["refund"] = ("funding.announced", ["FUNDED"]),
        ["approveInvestor"] = ("intents.investor-invited", []),
        ["countersignContract"] = ("intents.contract-countersigned", []),
        ["issueVC"] = ("issuers.credential-issued", []),
        ["createPresentationRequest"] = ("sessions.presentation-opened", []),
        ["applyForLoan"] = ("loans.application-received", ["APPLIED"]),
        ["approveLoan"] = ("loans.approval-begun", ["APPROVED"]),
        ["signLoan"] = ("loans.signed", ["SIGNED"]),
        ["addDisbursement"] = ("payments.added", ["PENDING"]),
        ["requestPaymentCode"] = ("payments.added", ["PENDING"]),
        ["confirmDisbursement"] = ("payments.confirmation-begun", ["CONFIRMED", "DISBURSED"]),
        ["confirmRepayment"] = ("payments.confirmation-begun", ["CONFIRMED", "REPAYMENT"]),
        ["addRepayment"] = ("payments.added", ["PENDING", "CONFIRMED", "REPAYMENT"]),
        ["sendPayout"] = ("payouts.ordered", ["CONFIRMED", "DISBURSED"]),
        ["openSheet"] = ("sheets.opened", []),
        ["submitSheet"] = ("sheets.submitted", []),
        [Line] = ("", ["PENDING", "CONFIRMED", "REPAYMENT"]),
        [Paybill] = ("", ["PENDING", "CONFIRMED", "REPAYMENT"]),
    };
}
