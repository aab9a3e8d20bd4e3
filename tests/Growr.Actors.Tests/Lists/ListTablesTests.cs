using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Host.Tests.Support;
using Growr.Node.Lists;

namespace Growr.Actors.Tests.Lists;

public sealed class ListTablesTests : IDisposable
{
    private static readonly TenantId Tenant = new("t1");
    private readonly TestCheckpoints _file = new();

    public void Dispose() => _file.Dispose();

    [Fact, Slow]
    public void Tables_that_were_stored_at_any_cuts_answer_as_a_scan_of_the_states() =>
        Worlds.Play(Depth.Pick(6, 12, 200), seed => Play(_file.Database, seed));

    [Fact, Requires(Need.PostgreSql)]
    public async Task They_do_so_in_PostgreSQL()
    {
        await using var server = new PostgresServer();
        using var shared = new TestCheckpoints(await server.NewDatabaseAsync());
        Worlds.Play(Depth.Pick(2, 2, 30), seed => Play(shared.Database, seed));
    }

    [Fact]
    public void A_former_home_cannot_write_over_a_later_mark()
    {
        var (former, home) = (new ListedWorld(_file.Database, 1).Writer, new ListedWorld(_file.Database, 1).Writer);
        Assert.Equal(former.Open(), home.Open());
        Assert.True(home.TryStore(new(7, "later")));
        Assert.False(former.TryStore(new(5, "earlier")));
        Assert.Equal(new(7, "later"), former.Open());
    }

    [Theory, Slow]
    [InlineData("UPDATE checkpoint_lists SET form = 0")]
    [InlineData("DROP TABLE checkpoint_loans_sums")]
    [InlineData("DROP TABLE checkpoint_payments")]
    [InlineData("DROP TABLE checkpoint_views")]
    [InlineData("DROP TABLE checkpoint_lists")]
    public void Tables_of_another_form_or_with_one_missing_are_made_again(string damage)
    {
        var world = new ListedWorld(_file.Database, 1);
        world.Play(3, () => { });
        _file.Database.Change(Tenant, connection => connection.Run(damage));
        Assert.Equal(JournalMark.Start, world.Writer.Open());
        world.CatchUp();
        Assert.NotEmpty(world.Lists.Payments(new()));
        new PlainScan(world, new(1)).Check();
    }

    [Fact]
    public void The_loans_of_an_erased_record_lose_their_owner_at_once()
    {
        var world = new ListedWorld(_file.Database, 1);
        world.Play(2, () => { });
        var loan = world.Lists.Loans(new()).First();
        var record = WalletGateway.IdOf(Tenant, ListedWorld.Key.Open(loan)!.Value);
        var erased = new CreditRecordEvents.RecordErased(EventMeta.OfStep(record, 0, default));
        world.Writer.Take(new(record, 2, erased, erased, 9_999));
        world.Writer.TryStore(new(9_999, "hash"));
        Assert.Equal(
            [(loan.UserDid, RowOwner.Nobody)],
            world.Lists.Read(RowOwners.Unlinked).Select(row => (row.UserDid, row.Owner)).Distinct());
        Assert.DoesNotContain(world.Lists.Payments(new()), row => row.Owner == loan.Owner);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(5, 0)]
    public void A_view_ends_on_the_day_when_an_instalment_or_a_part_of_the_deposit_is_due(int deposit, int instalment)
    {
        var world = new ListedWorld(_file.Database, 1);
        world.Play(2, () => { });
        var loan = world.States<Loan>().First(one => one.Status is not null);
        var terms = loan.Contract!.Terms with { RiskDepositRate = RateE4.FromPercent(deposit), GracePeriod = 0 };
        var account = LoanAccount.Open(new(terms, loan.Contract.Amount, 3), world.Today);
        var first = account.Instalments[0];
        var paid = first with { PaidPrincipal = first.Principal, PaidInterest = first.Interest, PaidFee = first.Fee };
        loan = loan with { Account = account with { Instalments = account.Instalments.SetItem(0, paid) } };
        var any = new LoanEvents.NoticeTaken(EventMeta.OfStep(loan.Id, 0, default), loan.Key, 0);
        world.Writer.Take(new(loan.Id, 99, any, loan, 9_999));
        world.Writer.TryStore(new(9_999, "hash"));

        var due = account.Instalments[instalment].DueOn;
        Assert.Equal((true, false), (IsShownOn(due.AddDays(-1)), IsShownOn(due)));

        bool IsShownOn(DateOnly day)
        {
            _file.Database.Change(Tenant, sql => sql.Run("UPDATE checkpoint_lists SET today = @p1", Place.Of(day)));
            return world.Lists.ViewsOf(world.Lists.Loans(new())).ContainsKey(loan.Key);
        }
    }

    [Fact]
    public void A_damaged_view_is_not_shown()
    {
        var world = new ListedWorld(_file.Database, 1);
        world.Play(2, () => { });
        Assert.NotEmpty(world.Lists.ViewsOf(world.Lists.Loans(new())));
        _file.Database.Change(Tenant, connection =>
            connection.Run("UPDATE checkpoint_views SET bytes = substr(bytes, 1, length(bytes) - 1)"));
        Assert.Empty(world.Lists.ViewsOf(world.Lists.Loans(new())));
    }

    [Fact]
    public void Absurd_amounts_leave_a_sum_exact_when_they_are_gone()
    {
        Tables.Make(_file.Database);
        var rows = ((long[])[1, long.MaxValue, long.MaxValue - 1]).Select(units => new PaymentEntry(
            new($"p{units}"), new("l"), new("p"), default, default, PaymentStatus.Pending,
            new(units, Currency.Parse("KES")), default, ActorId.System, null, null, null)).ToList();
        ListSql.Change(_file.Database, Tenant, sql =>
        {
            rows.ForEach(row => Tables.Payments.Write(sql, [(null, row)]));
            Tables.Payments.Change(sql, rows[1..], row => row with { Status = PaymentStatus.Confirmed });
        });
        var sums = new PaymentFilter { Status = PaymentStatus.Pending }.SumsIn(new(_file.Database, Tenant));
        Assert.Equal(1, Assert.Single(sums).Amount.MinorUnits);
    }

    [Fact]
    public void A_page_of_a_long_list_begins_at_its_cursor_and_sorts_nothing()
    {
        RowQuery[] loans =
        [
            .. PlainScan.LoanOrders.Select(order => new LoanFilter().Query(order)),
            new LoanFilter { LateByMoreThan = 0 }.Query(LoanOrder.DaysPastDue),
            new LoanFilter { DueUntil = new(2026, 1, 1) }.Query(LoanOrder.NextDueOn),
            new LoanFilter { WakesBy = new(2026, 1, 1) }.Query(LoanOrder.Key),
        ];
        var payments = PlainScan.PaymentOrders.Select(order => new PaymentFilter().Query(order));
        Assert.All(
            from isDown in (bool[])[false, true]
            from plan in loans.Select(query => PlanOf(Tables.Loans, query with { After = ("", ""), IsDown = isDown }))
                .Concat(payments.Select(query => PlanOf(Tables.Payments, query with { After = ("", "") })))
            select plan,
            plan => Assert.Matches(@"^SEARCH [^;]* (id|\(\w+,id\))[<>][^;]*$", plan));
    }

    [Fact]
    public void The_lists_of_pages_read_only_their_own_rows()
    {
        Assert.EndsWith("AND project=?)", Newest(new() { Project = new("p") }), StringComparison.Ordinal);
        Assert.EndsWith("AND status=?)", Newest(new() { Status = LoanStatus.Draft }), StringComparison.Ordinal);
        Assert.EndsWith("AND agent=?)", Newest(new() { Agent = new("a") }), StringComparison.Ordinal);
        var waiting = new PaymentFilter { Status = PaymentStatus.Pending }.Query(PaymentOrder.Key);
        Assert.EndsWith("AND unconfirmed=?)", PlanOf(Tables.Payments, waiting), StringComparison.Ordinal);
        Assert.All(["id", "owner", "subject", "sought_key", "amount", "outstanding"], column => Assert.Contains(
            $"AND {column}=?)", PlanOf(Tables.Loans, new RowQuery().Among(column, ["x"])), StringComparison.Ordinal));
        var ofOwners = new LoanFilter().Query(LoanOrder.Key).Among("owner", ["x"]);
        Assert.Contains("AND owner=?)", PlanOf(Tables.Loans, ofOwners), StringComparison.Ordinal);

        string Newest(LoanFilter filter) => PlanOf(Tables.Loans, filter.Query(LoanOrder.AppliedOn));
    }

    [Fact]
    public void Rare_payments_are_looked_up_and_repayments_are_in_no_such_index()
    {
        Assert.Contains("direction=?", Few(new() { Direction = PaymentDirection.Refund }), StringComparison.Ordinal);
        Assert.Contains("rail=?", Few(new() { Rail = PaymentRail.Bank }), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "by_direction", Few(new() { Direction = PaymentDirection.Repayment }), StringComparison.Ordinal);

        string Few(PaymentFilter filter) => PlanOf(Tables.Payments, filter.Query(PaymentOrder.Key) with { Count = 9 });
    }

    private string PlanOf<T>(ListTable<T> table, RowQuery query) where T : class, IListRow
    {
        Tables.Make(_file.Database);
        var (text, values) = table.Select(query, isFile: true);
        return string.Join(';', _file.Database.Use(connection =>
            connection.Rows($"EXPLAIN QUERY PLAN {text}", row => row.GetString(3), [Tenant.Value, .. values])));
    }

    private static void Play(CheckpointTables database, int seed)
    {
        var (world, random) = (new ListedWorld(database, seed), new Random(seed));
        world.Play(9, () => new PlainScan(world, random).Check());
    }
}
