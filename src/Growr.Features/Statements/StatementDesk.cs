using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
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
    /// <exception cref="RefusedError">VALIDATION: the statement cannot be read, or not before the caller says
    /// more.</exception>
    public async Task<Reconciliation> ReconcileAsync(
        Caller caller,
        Func<StatementHints, Task<Statement>> read,
        StatementWishes wishes
    )
    {
        if (!node.Has(caller.Tenant))
            throw RefusedError.NotFound("No such organization.");
        var organization = node.Organizations.First(one => one.Id == caller.Tenant);
        var hints = new StatementHints(
            wishes.Currency ?? organization.Currency,
            (await node.Dates.DaysOfAsync(organization))(node.Settings.Clock.GetUtcNow())
        )
        {
            DateOrder = wishes.DateOrder,
            DecimalSeparator = wishes.DecimalSeparator,
            EntriesMax = wishes.EntriesMax,
            Layouts = organization.StatementLayouts ?? [],
            Zone = TimeZoneInfo.FindSystemTimeZoneById(organization.TimeZone),
        };
        try
        {
            var statement = await read(hints);
            var skipped = statement.Skipped.Select(line => line with { Reason = caller.Language.Say(line.Reason) });
            var booked = await BookedAsync(caller.Tenant, statement);
            return Reconciliation.Of(statement with { Skipped = [.. skipped] }, booked);
        }
        catch (StatementException wrong)
        {
            throw RefusedError.Invalid(wrong.Argument, wrong.Message);
        }
    }

    private async Task<IReadOnlyCollection<BookedMovement>> BookedAsync(TenantId tenant, Statement statement)
    {
        var (books, lists) = (node.BooksOf(tenant), await node.ListsAsync(tenant));
        var floats = await CashSlips.AllAsync(node, tenant);
        return
        [
            .. PaymentsOf(statement, lists).Select(one => new BookedMovement(
                MovementKind.Payment, one.Key.Value, one.Direction == PaymentDirection.Repayment, one.Amount, one.On,
                one.Proof)),
            .. floats.SelectMany(cash => cash.Deposits).Select(slip => Of(slip, isIncoming: true)),
            .. floats.SelectMany(cash => cash.Withdrawals ?? []).Select(slip => Of(slip, isIncoming: false)),
            .. from row in books.Read("funding").Rows("f/").Select(row => row.Value)
            where row["reverts"] is null && Text(row, "status") is "CONFIRMED" or "UNMATCHED"
            select Of(MovementKind.Funding, row, Text(row, "paymentType") == "INCOMING"),
        ];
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

    private static BookedMovement Of(CashDeposit slip, bool isIncoming) =>
        new(MovementKind.Cash, slip.Key, isIncoming, slip.Amount, slip.On, slip.Reference);

    private static BookedMovement Of(MovementKind kind, JsonObject row, bool isIncoming) =>
        new(
            kind,
            Text(row, "key")!,
            isIncoming,
            Money.Parse(Text(row, "amount")!, Currency.Parse(Text(row, "currency")!)),
            DateOnly.ParseExact(Text(row, "valueDate")!, "yyyy-MM-dd", CultureInfo.InvariantCulture),
            Text(row, "proof")
        );

    private static string? Text(JsonObject row, string name) => row[name]?.GetValue<string>();
}
