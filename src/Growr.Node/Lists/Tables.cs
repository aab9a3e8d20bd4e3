using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Node.Lists;

/// <summary>The tables that follow the journal.</summary>
public static class Tables
{
    /// <summary>
    /// Raise it when the same events would give other rows or sums. Other columns need tables with other names.
    /// </summary>
    internal const long Form = 14;

    internal const string Marks = "checkpoint_lists";

    private static readonly ListIndex[] OfSubjects =
        [new("sought_key"), new("owner", "id"), new("is_linked") { Without = "1" }, new("amount", "id")];

    public static ListTable<LoanEntry> Loans { get; } = new(
        "checkpoint_loans",
        [
            new("amount", row => row.ContractAmount), new("status", row => (long)row.Status),
            new("principal", row => row.OutstandingPrincipal.MinorUnits),
            new("project", row => row.ProjectKey.Value), new("subject", row => row.UserDid),
            new("repaid", row => row.Repaid.MinorUnits), new("outstanding", row => row.Outstanding),
            new("recovered", row => row.Recovered.MinorUnits), new("days_late", row => Place.Of(row.DaysPastDue)),
            new("applied_on", row => row.AppliedOn), new("is_paid_out", row => row.IsPaidOut),
            new("is_rescheduled", row => row.IsRescheduledNotCured), new("due_on", row => row.NextDueOn),
            new("is_imported", row => row.IsImported),
            new("written_off", row => row.WrittenOffPrincipal?.MinorUnits ?? -1), new("start_on", row => row.StartDate),
            new("waits", row => (long)row.Waits), new("version", row => row.Version), new("ages_on", row => row.AgesOn),
            new("wakes_on", row => row.WakesOn), new("flows", row => row.Flows), new("is_linked", row => row.IsLinked),
            new("loan_ref", row => row.Ref), new("is_marked_late", row => row.IsMarkedLate),
            new("payout", row => row.Position.Payout.MinorUnits),
            new("cash_back", row => row.Position.CashBackPromised.MinorUnits),
            new("cash_back_due", row => row.Position.CashBackDue.MinorUnits),
            new("deposit", row => row.Position.Deposit.MinorUnits),
            new("deposit_returned", row => row.Position.DepositReturned.MinorUnits),
            new("shares_deposit", row => row.Position.SharesDeposit), new("check_number", row => row.Check),
            new("branch", row => (long)row.Branch), new("purpose", row => (long?)row.Purpose ?? 0),
            .. Owned<LoanEntry>(), new("among_newest", row => row.PublicPlace(isNewestFirst: true)),
        ],
        ReadLoan,
        [
            .. OfSubjects, new("applied_on", "id"), new("outstanding", "id"),
            new("due_on", "id"), new("days_late", "id"), new("project", "applied_on", "id"),
            new("status", "applied_on", "id"), new("agent", "applied_on", "id") { Without = "''" },
            new("waits") { Without = "0" }, new("ages_on", "id") { Without = "'~'" },
            new("wakes_on", "id") { Without = "'~'" }, new("subject"), new("project", "loan_ref", "id"),
            new("project", "among_newest", "id"),
        ]);

    public static ListTable<PaymentEntry> Payments { get; } = new(
        "checkpoint_payments",
        [
            new("loan", row => row.LoanKey.Value), new("project", row => row.ProjectKey.Value),
            new("direction", row => (long)row.Direction), new("rail", row => (long)row.Rail),
            new("status", row => (long)row.Status), new("amount", row => row.Amount), new("value_on", row => row.On),
            new("collector", row => row.By.Value), new("confirmer", row => row.ConfirmedBy?.Value),
            new("method", row => (long?)row.Method ?? -1),
            // As JSON, because PostgreSQL refuses some characters.
            new("proof", row => JsonSerializer.Serialize(row.Proof)), new("needs_checker", row => row.NeedsChecker),
            new("version", row => row.Version), new("bank_account", row => (long?)row.BankAccount ?? 0),
            new("branch", row => (long)row.Branch), .. Owned<PaymentEntry>(), new("sought_proof", row => row.Sought),
            new("canonical_key", row => row.Rail == PaymentRail.Cash ? null : Reference.Canonical(row.Key.Value)),
            new("unconfirmed", row => row.Status == PaymentStatus.Confirmed ? null : $"{row.Status}"),
        ],
        (id, row) => new(
            new(KeyIn(id)), new(row.Text()), new(row.Text()), (PaymentDirection)row.Number(), (PaymentRail)row.Number(),
            (PaymentStatus)row.Number(), row.Amount(), row.Day()!.Value, new(row.Text()), row.Person(),
            row.Number() is >= 0 and var method ? (ConfirmationMethod)method : null,
            JsonSerializer.Deserialize<string>(row.Text()))
        {
            NeedsChecker = row.Flag(),
            Version = row.Number(),
            BankAccount = row.PositiveOrNull(),
            Branch = (int)row.Number(),
            Owner = row.Owner(),
        },
        [
            new("sought_key"), new("sought_proof") { Without = "''" }, new("loan"), new("owner", "id"),
            new("value_on", "id"), new("amount", "id"), new("collector", "value_on"),
            new("agent", "value_on", "id") { Without = "''" }, new("unconfirmed", "id") { Without = "''" },
            new("canonical_key") { Without = "''" }, new("rail"),
            new("direction") { Without = $"{PaymentDirection.Repayment:D}" },
        ]);

    public static ListTable<DeclinedEntry> Declined { get; } = new(
        "checkpoint_declined",
        [
            new("project", row => row.ProjectKey.Value), new("subject", row => row.UserDid),
            new("amount", row => row.Amount), new("declined_at", row => row.At.UtcTicks),
            new("is_linked", row => row.IsLinked), .. Owned<DeclinedEntry>(),
        ],
        (id, row) => new(new(KeyIn(id)), new(row.Text()), row.Text(), row.Amount(), new(row.Number(), TimeSpan.Zero))
        {
            IsLinked = row.Flag(),
            Owner = row.Owner(),
        },
        OfSubjects);

    /// <summary>Makes those that are missing.</summary>
    public static void Make(CheckpointTables database)
    {
        database.Make(Marks, $"""
            CREATE TABLE {Marks} (tenant TEXT PRIMARY KEY, form BIGINT, journal_offset BIGINT, hash TEXT, today TEXT)
            """);
        StoredViews.Make(database);
        Loans.Make(database, Marks);
        Payments.Make(database, Marks);
        Declined.Make(database, Marks);
    }

    internal static Dictionary<LoanKey, LoanEntry> LoansOf(ListSql sql, IEnumerable<LoanKey> keys)
    {
        var wanted = keys.ToHashSet();
        return Loans.Rows(sql, new RowQuery().Among("sought_key", wanted.Select(key => key.Value.ToUpperInvariant())))
            .Where(loan => wanted.Contains(loan.Key)).ToDictionary(loan => loan.Key);
    }

    private static Column<T>[] Owned<T>() where T : OwnedRow =>
    [
        new("owner", row => row.Owner.Sealed), new("agent", row => row.Owner.Agent?.Value),
        new("sought_key", row => KeyIn(row.Id).ToUpperInvariant()),
    ];

    private static LoanEntry ReadLoan(string id, Fields row)
    {
        var amount = row.Amount();
        var (key, status, principal) = (new LoanKey(KeyIn(id)), (LoanStatus)row.Number(), Units());
        var loan = new LoanEntry(
            key, new(row.Text()), row.Text(), status, amount, Units(), row.Amount(), principal, Units(),
            (int)Place.NumberAt(row.Text()), row.Day()!.Value, row.Flag(), row.Flag(), row.Day())
        {
            IsImported = row.Flag(),
            WrittenOffPrincipal = Units() is { IsNegative: false } lost ? lost : null,
            StartDate = row.Day(),
            Waits = (LoanWaits)row.Number(),
            Version = row.Number(),
            AgesOn = row.Day(),
            WakesOn = row.Day(),
            Flows = row.Text(),
            IsLinked = row.Flag(),
            Ref = row.Text(),
            IsMarkedLate = row.Flag(),
            Position = new(key, status, Units(), principal, Units(), Units(), Units(), Units(), row.Flag()),
            Check = row.Number(),
            Branch = (int)row.Number(),
            Purpose = row.PositiveOrNull(),
            Owner = row.Owner(),
        };
        return loan.WrittenOffPrincipal is null
            ? loan
            : loan with { Position = loan.Position with { WaivedMinorUnits = LoanFlows.WaivedIn(loan.Flows) } };

        Money Units() => new(row.Number(), amount.Currency);
    }

    private static string KeyIn(string id) => id[(id.LastIndexOf('/') + 1)..];
}
