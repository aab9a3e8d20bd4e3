using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Payments;

namespace Growr.Features.Statements;

/// <summary>Lays statements beside the books of the caller's organization, by whichever way they come in.</summary>
internal sealed class StatementDesk(GrowrNode node)
{
    public static readonly Access Access = Access.To(Act.MoveLoans);

    public static IReadOnlyList<StatementLayout> LayoutsOf(Organization organization) =>
        organization.StatementLayouts ?? [];

    /// <param name="caller">Whose organization it is.</param>
    /// <param name="read">Reads the statement.</param>
    /// <param name="wishes">What the caller says of it.</param>
    /// <param name="stop">Ends the reading of the ledger.</param>
    /// <exception cref="RefusedError">VALIDATION: the statement cannot be read, or not before the caller says
    /// more.</exception>
    public async Task<Reconciliation> ReconcileAsync(
        Caller caller,
        Func<StatementHints, Task<Statement>> read,
        StatementWishes wishes,
        CancellationToken stop = default
    )
    {
        if (!node.Has(caller.Tenant))
            throw RefusedError.NotFound("No such organization.");
        var organization = node.Organizations.First(one => one.Id == caller.Tenant);
        var bankAccount = organization.ReadBankAccount(wishes.BankAccount, wishes.Account == PaymentRail.Bank);
        var hints = new StatementHints(
            wishes.Currency ?? organization.Currency,
            (await node.Dates.DaysOfAsync(organization))(node.Settings.Clock.GetUtcNow())
        )
        {
            DateOrder = wishes.DateOrder,
            DecimalSeparator = wishes.DecimalSeparator,
            Renamed = wishes.Renamed,
            EntriesMax = wishes.EntriesMax,
            Layouts = organization.StatementLayouts ?? [],
            Zone = TimeZoneInfo.FindSystemTimeZoneById(organization.TimeZone),
        };
        try
        {
            var statement = await read(hints);
            if (wishes.Account is { } named)
                statement = statement.WithMadeReferences(named, bankAccount);
            var skipped = statement.Skipped.Select(line => line with { Reason = caller.Language.Say(line.Reason) });
            var cash = await CashBook.AllAsync(node, caller.Tenant);
            var transfers = await node.Get<UndividedTransfers>().IncomingAsync(caller.Tenant, cash);
            var booked = await BookedAsync(caller.Tenant, statement, cash, transfers);
            var bounces = wishes.ExpectsBounces ? await BouncesAsync(organization, transfers) : [];
            booked = [.. booked, .. Bounce.MovementsOf(bounces, booked, statement)];
            var found = Reconciliation.Of(
                statement with { Skipped = [.. skipped] }, booked, wishes.Account, bankAccount);
            var mayConfirm = caller.Key is null && !Rights.OnlyReads(caller.Role, Act.MoveLoans);
            if (organization.AgentCashMax is not null && mayConfirm)
                await ConfirmDepositsAsync(caller, found);
            return found with
            {
                Balances = wishes.Account is { } account && !statement.Balances.IsEmpty
                    ? await BalancesAsync(
                        organization, LedgerAccount.Of(account, bankAccount), statement.Balances, stop)
                    : [],
            };
        }
        catch (StatementException wrong)
        {
            throw RefusedError.Invalid(wrong.Argument, wrong.Message);
        }
    }

    /// <summary>An agent's own deposits count against the limit of their cash until somebody else has seen them.
    /// </summary>
    private async Task ConfirmDepositsAsync(Caller caller, Reconciliation found)
    {
        var matched = found.Entries.Where(one => one.Booked?.Kind == MovementKind.Cash && one.IsProven())
            .Select(one => one.Booked!.Key).ToHashSet();
        var book = await CashBook.AllAsync(node, caller.Tenant);
        foreach (var entry in book.Where(one => one.IsUnseen() && one.By != caller.User && matched.Contains(one.Key)))
        {
            var seen = new CashFloatCommands.ConfirmDeposit(
                CashFloat.IdOf(caller.Tenant, entry.By), new(Ids.NewRandom()), caller.User, entry.Facts.Reference);
            (await node.Entities.Send(seen with { Key = entry.Key })).OrThrow();
        }
    }

    private async Task<ImmutableArray<BalanceCheck>> BalancesAsync(
        Organization organization, LedgerAccount account, ImmutableArray<StatementBalances> stated,
        CancellationToken stop)
    {
        var ledger = await node.Get<Ledger>().OpenAsync(organization);
        var today = ledger.Loans.Calendar.Today;
        var changes =
            from one in ledger.Postings(today, today, stop)
            from line in one.Posting.Lines
            where line.Account == account
            let isOpening = one.Posting.Lines.Any(other => other.Account == LedgerAccount.Opening)
            select (Key: (one.Posting.On, IsOpening: isOpening, line.Amount.Currency), line.Amount);
        var days = changes.AggregateBy(one => one.Key, key => Money.Zero(key.Currency), (sum, one) => sum + one.Amount)
            .ToList();
        // An opening balance comes before the other postings of its day.
        return BalanceCheck.Of(stated, (on, isOpening, currency) => days
            .Where(day => day.Key.Currency == currency
                && (isOpening && !day.Key.IsOpening ? day.Key.On < on : day.Key.On <= on))
            .Aggregate(Money.Zero(currency), (sum, day) => sum + day.Value));
    }

    private async Task<IReadOnlyCollection<BookedMovement>> BookedAsync(
        TenantId tenant, Statement statement, List<CashEntry> cash, List<JointTransfer> transfers)
    {
        var (books, lists) = (node.BooksOf(tenant), await node.ListsAsync(tenant));
        return
        [
            .. await Task.WhenAll(Netted([.. PaymentsOf(statement, lists)]).Select(NetIfWaitingAsync)),
            .. cash.Where(entry => entry.Status == CashEntryStatus.Posted).SelectMany(MovementsOf),
            .. transfers.Where(transfer => transfer.Rest.IsPositive).Select(transfer => Of(transfer, transfer.Rest)),
            .. from row in books.Read("funding").Rows("f/").Select(row => row.Value)
            where row["reverts"] is null && Text(row, "status") is "CONFIRMED" or "UNMATCHED"
            select Of(row),
        ];

        async Task<BookedMovement> NetIfWaitingAsync(PaymentEntry payment) =>
            payment is { Status: PaymentStatus.Pending, Direction: PaymentDirection.Disbursement }
                ? Of(payment) with { Amount = (await node.Payments.Find(tenant, payment.Key))!.Facts.Net() }
                : Of(payment);
    }

    private async Task<List<Bounce>> BouncesAsync(Organization organization, List<JointTransfer> transfers)
    {
        var (tenant, dayOf) = (organization.Id, await node.Dates.DaysOfAsync(organization));
        var payments = (await node.ListsAsync(tenant))
            .Payments(new() { Status = PaymentStatus.Reversed }, PaymentOrder.On).ToList();
        var capital = node.BooksOf(tenant).Read("funding").Rows("f/").Select(row => row.Value).ToList();
        var bounces = new List<Bounce>();
        foreach (var payment in Netted(payments).Where(payment => payment.Rail != PaymentRail.Cash))
        {
            var id = PaymentGateway.IdOf(tenant, payment.Key);
            var reversal = node.Journal.ReadOf([id], long.MaxValue).Select(stored => stored.Event)
                .OfType<PaymentEvents.ReversalBegun>().Last();
            await AddAsync(Of(payment), reversal.On ?? dayOf(reversal.Meta.At), $"{id}");
        }
        foreach (var (row, back) in capital.Where(row => Text(row, "status") == "REVERTED")
            .Join(capital, row => Text(row, "key"), back => Text(back, "reverts"), (row, back) => (row, back)))
            await AddAsync(Of(row), Of(back).On,
                $"{FundingGateway.IdOf(tenant, new(Text(row, "projectKey")!))}/{Text(row, "key")}");
        foreach (var transfer in transfers)
            if (transfer.Bounced is { } rest)
                bounces.Add(new(Of(transfer, rest.Amount), rest.On) { KeepsReference = true });
        return bounces;

        async Task AddAsync(BookedMovement movement, DateOnly backOn, string holder) =>
            bounces.Add(new(movement, backOn)
            {
                KeepsReference = movement is { Account: { } rail, Proof: { } proof }
                    && await node.ProofHolders.HoldsAsync(ProofIds.Of(tenant, $"{rail}", proof), holder),
            });
    }

    /// <summary>Of a top-up, the bank has seen only the payout less its settlement, and of a move nothing.
    /// </summary>
    private static IEnumerable<PaymentEntry> Netted(List<PaymentEntry> payments)
    {
        var kept = payments.Where(payment => payment.Method == ConfirmationMethod.TopUp)
            .ToDictionary(payment => payment.Key, payment => payment.Amount);
        return payments.Where(payment => payment.Method is not (ConfirmationMethod.TopUp or ConfirmationMethod.Moved))
            .Select(payment => kept.TryGetValue(Settlement.KeyOf(payment.Key), out var amount)
                ? payment with { Amount = payment.Amount - amount }
                : payment);
    }

    /// <summary>The payments of a statement's days, and those that it names.</summary>
    private static IEnumerable<PaymentEntry> PaymentsOf(Statement statement, ListReader lists) => statement.Periods
        .Distinct()
        .SelectMany(days => lists.Payments(new() { FromOn = days.From, UntilOn = days.Until }, PaymentOrder.On))
        .Concat(
            from names in Reconciliation.NamedIn(statement).Chunk(2_000)
            from column in (string[])["sought_proof", "canonical_key"]
            from payment in lists.Rows(Tables.Payments, new RowQuery().Among(column, names))
            select payment)
        .Where(one => one is { Rail: not PaymentRail.Cash, Status: PaymentStatus.Confirmed or PaymentStatus.Pending })
        .DistinctBy(one => one.Id).OrderBy(one => one.Id, StringComparer.Ordinal);

    private static IEnumerable<BookedMovement> MovementsOf(CashEntry entry) =>
        from change in entry.Facts.Changes()
        where change.Account != PaymentRail.Cash
            && entry.Facts.Kind
                is not (CashEntryKind.OpeningBalance or CashEntryKind.OpeningOverdraft or CashEntryKind.HeldRepayment)
        select new BookedMovement(KindOf(entry.Facts), entry.Key,
            change.Amount.IsPositive, entry.Facts.Amount, entry.Facts.On, entry.Facts.Reference)
        {
            Account = change.Account,
            BankAccount = entry.Facts.BankAccountOf(change.Amount),
        };

    private static MovementKind KindOf(CashFacts facts) =>
        facts.Kind is CashEntryKind.Held or CashEntryKind.HeldPayout ? MovementKind.Held
        : facts.IsManual() ? MovementKind.Manual
        : MovementKind.Cash;

    private static BookedMovement Of(JointTransfer transfer, Money rest) => new(
        MovementKind.Held, transfer.Parts[0].PaymentKey.Value, IsIncoming: true, rest, transfer.On, transfer.Proof)
    {
        Account = transfer.Rail,
        BankAccount = transfer.BankAccount,
    };

    private static BookedMovement Of(PaymentEntry one) => new(
        MovementKind.Payment, one.Key.Value, one.Direction == PaymentDirection.Repayment, one.Amount, one.On, one.Proof)
    {
        Account = one.Rail,
        BankAccount = one.BankAccount,
        IsPending = one.Status == PaymentStatus.Pending,
    };

    private static BookedMovement Of(JsonObject row) =>
        new(
            MovementKind.Funding,
            Text(row, "key")!,
            Text(row, "paymentType") == "INCOMING",
            AmountOf(row, "amount") - AmountOf(row, "withheldTax"),
            DateOnly.ParseExact(Text(row, "valueDate")!, "yyyy-MM-dd", CultureInfo.InvariantCulture),
            Text(row, "proof")
        )
        {
            Account = Enum.TryParse(Text(row, "fundingNetwork"), ignoreCase: true, out PaymentRail rail) ? rail : null,
            BankAccount = row["bankAccount"]?.GetValue<int>(),
            Project = new(Text(row, "projectKey")!),
        };

    private static Money AmountOf(JsonObject row, string name) =>
        Money.Parse(Text(row, name) ?? "0", Currency.Parse(Text(row, "currency")!));

    private static string? Text(JsonObject row, string name) => row[name]?.GetValue<string>();
}
