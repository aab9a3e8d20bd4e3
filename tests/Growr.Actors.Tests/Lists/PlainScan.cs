using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Node.Lists;

namespace Growr.Actors.Tests.Lists;

/// <summary>Asks the tables at random, and compares their answers with a scan of what the entities show.</summary>
internal sealed class PlainScan(ListedWorld world, Random random)
{
    public static readonly LoanOrder[] LoanOrders = [.. Enum.GetValues<LoanOrder>().Except([LoanOrder.Borrower])];

    public static readonly PaymentOrder[] PaymentOrders =
        [.. Enum.GetValues<PaymentOrder>().Except([PaymentOrder.Borrower])];

    private static readonly JsonSerializerOptions Json = WireTypes.JsonOptions();

    private readonly List<LoanView> _loans =
    [
        .. world.States<Loan>().Select(loan => loan.Answer(new LoanQueries.GetLoan(loan.Id) { On = world.Today }))
            .OfType<LoanView>(),
    ];

    public void Check()
    {
        Assert.Equal(
            world.States<Loan>().Select(loan => LoanEntry.Of(loan, world.Today)).OfType<LoanEntry>()
                .Select(loan => loan with { Owner = world.OwnerOf(loan.UserDid), IsLinked = true })
                .OrderBy(loan => loan.Id, StringComparer.Ordinal),
            world.Lists.Loans(new()));
        Assert.Equal(
            world.States<Loan>().Count(loan => loan.Declined is not null),
            world.Lists.Sums(Tables.Declined, new(SumKind.All)).Sum(sum => sum.Count));
        CheckViews();
        Assert.All(_loans.Select(loan => loan.ProjectKey.Value).Distinct(), project => Assert.True(CapitalCheck.Holds([
            .. world.Lists.Sums(Tables.Loans, new(SumKind.Capital, Part: project)),
            .. world.Lists.Sums(Tables.Loans, new(SumKind.Check, Part: project))])));
        for (var i = 0; i < 6; i++)
        {
            CheckLoans();
            CheckPayments();
        }
        CheckReports(Maybe(ListedWorld.Agents), world.Today.AddDays(random.Next(-60, 60)));
    }

    private void CheckViews()
    {
        var stored = world.Lists.ViewsOf(world.Lists.Loans(new()));
        foreach (var loan in _loans)
            if (stored.TryGetValue(loan.Key, out var view))
                Assert.Equal(JsonSerializer.Serialize(loan, Json), JsonSerializer.Serialize(view, Json));
            else
                Assert.True(loan.StartDate is not null && !(loan.NextDue?.On < world.Today));
    }

    private void CheckLoans()
    {
        var order = Any(LoanOrders);
        var filter = new LoanFilter
        {
            Status = Maybe([.. _loans.Select(loan => loan.Status)]),
            Project = Maybe([.. _loans.Select(loan => loan.ProjectKey), new("other")]),
            Agent = Maybe(ListedWorld.Agents),
            DueUntil = Maybe([world.Today, .. _loans.Select(loan => loan.NextDue?.On ?? world.Today)]),
            IsRunning = random.Next(4) == 0,
            IsAtRisk = random.Next(4) == 0,
            LateByMoreThan = Maybe([-5, 0, 30, .. _loans.Select(loan => loan.DaysPastDue - random.Next(2))]),
        };
        var expected = _loans.Where(loan => Is(filter.Status, loan.Status) && Is(filter.Project, loan.ProjectKey)
                && Is(filter.Agent, world.OwnerOf(loan.UserDid).Agent) && !(loan.DaysPastDue <= filter.LateByMoreThan)
                && (!(filter.IsRunning || filter.IsAtRisk) || loan.AmountDue is not null)
                && (!filter.IsAtRisk || loan.DaysPastDue > 30 || loan.IsRescheduledNotCured)
                && (filter.DueUntil is null || loan.NextDue?.On <= filter.DueUntil))
            .OrderBy(loan => order switch
            {
                LoanOrder.AppliedOn => loan.AppliedOn.DayNumber,
                LoanOrder.Amount => loan.ContractAmount.MinorUnits,
                LoanOrder.Outstanding => loan.OutstandingAmount.MinorUnits,
                LoanOrder.NextDueOn => loan.NextDue?.On.DayNumber ?? long.MaxValue,
                LoanOrder.DaysPastDue => loan.DaysPastDue,
                _ => 0,
            }).ThenBy(loan => $"{loan.ProjectKey}/{loan.Key}", StringComparer.Ordinal).ToList();
        Assert.Equal(expected.Select(one => one.Key), Paged(Tables.Loans, filter.Query(order)).Select(one => one.Key));
        var sums = filter.SumsIn(world.Lists).ToList();
        Assert.Equal(expected.Count, sums.Sum(sum => sum.Count));
        Assert.Equal(Total(expected, one => one.OutstandingAmount), Total(sums, one => one.Outstanding));
        Assert.Equal(Total(expected, one => one.RepaidAmount), Total(sums, one => one.Repaid));
        Assert.Equal(Total(expected, one => one.WrittenOffPrincipal), Total(sums, one => one.WrittenOffPrincipal));
        var due = filter.DueUntil is null
            ? Total(expected.Where(one => one.DaysPastDue > 0), one => one.AmountDue)
            : Total(expected.SelectMany(one => one.Schedule).Where(one => one.Due <= filter.DueUntil),
                one => one.Unpaid());
        Assert.Equal(due, Total(filter.DuesOf(world.Lists.Loans(filter)), sum => sum[0]));
        if (filter.DuesIn(world.Lists) is { } stored)
            Assert.Equal(due, Total(stored, sum => sum[0]));
    }

    private void CheckPayments()
    {
        var all = world.States<Payment>().Select(PaymentEntry.Of).OfType<PaymentEntry>().Select(one =>
            one with { Owner = world.OwnerOf(_loans.Find(loan => loan.Key == one.LoanKey)?.UserDid) }).ToList();
        var order = Any(PaymentOrders);
        var filter = new PaymentFilter
        {
            Status = Maybe([.. all.Select(one => one.Status)]),
            Direction = Maybe([.. all.Select(one => one.Direction)]),
            Rail = Maybe([.. all.Select(one => one.Rail)]),
            CollectedBy = Maybe([.. all.Select(one => one.By)]),
            FromOn = Maybe([.. all.Select(one => one.On)]),
            UntilOn = Maybe([.. all.Select(one => one.On)]),
            Agent = Maybe(ListedWorld.Agents),
        };
        var expected = all.Where(one => Is(filter.Status, one.Status) && Is(filter.Direction, one.Direction)
                && Is(filter.Rail, one.Rail) && Is(filter.CollectedBy, one.By) && Is(filter.Agent, one.Owner.Agent)
                && !(one.On < filter.FromOn) && !(one.On > filter.UntilOn))
            .OrderBy(one => order == PaymentOrder.Amount ? one.Amount.Currency.Code : "", StringComparer.Ordinal)
            .ThenBy(one => order switch
            {
                PaymentOrder.On => one.On.DayNumber,
                PaymentOrder.Amount => one.Amount.MinorUnits,
                _ => 0,
            }).ThenBy(one => one.Id, StringComparer.Ordinal).ToList();
        Assert.Equal(expected, Paged(Tables.Payments, filter.Query(order)));
        Assert.Equal(Total(expected, one => one.Amount), Total(filter.SumsIn(world.Lists), one => one.Amount));
    }

    private void CheckReports(ActorId? agent, DateOnly day)
    {
        var loans = _loans.FindAll(loan => Is(agent, world.OwnerOf(loan.UserDid).Agent));
        var paid = loans.SelectMany(loan => loan.Payments).Where(one => !one.IsReversed).ToList();
        var running = loans.Where(loan => loan.AmountDue is not null).SelectMany(loan => loan.Schedule);
        var next = new DateOnly(day.Year, day.Month, 1).AddMonths(1);
        var due = loans.Where(loan => loan.StartDate is not null)
            .SelectMany(loan => loan.Schedule.Where(line => line.Due < next && !(line.Due > loan.WrittenOffOn)));
        Assert.Equal(Total(running.Where(line => line.Due <= day), line => line.Unpaid()), Stored(SumKind.Unpaid));
        Assert.Equal(Total(due, line => line.Total()), Stored(SumKind.DueInMonth));
        Assert.Equal(Total(paid.Where(one => one.On <= day), one => one.Amount), Stored(SumKind.Paid));
        Assert.Equal(Total(paid.Where(one => one.On < next), one => one.Amount), Stored(SumKind.PaidInMonth));

        long Stored(SumKind kind) =>
            Total(world.Lists.Sums(Tables.Loans, new(kind, agent?.Value, Until: day.DayNumber)), sum => sum[0]);
    }

    /// <summary>In small pages, from either end, and by either choice of index.</summary>
    private List<T> Paged<T>(ListTable<T> table, RowQuery query) where T : class, IListRow
    {
        var all = new List<T>();
        query = query with { IsDown = random.Next(2) == 0, Limit = random.Next(2, 9), Count = Any(1, 1_000_000) };
        while (world.Lists.Rows(table, query) is [.., var last] rows)
        {
            Assert.DoesNotContain(rows[0], all);
            all.AddRange(rows);
            query = query with { After = (table.PlaceOf(last, query.Order!), last.Id) };
        }
        return query.IsDown ? [.. Enumerable.Reverse(all)] : all;
    }

    private static long Total<T>(IEnumerable<T> all, Func<T, Money?> part) =>
        all.Sum(one => part(one)?.MinorUnits ?? 0);

    private static bool Is(object? wanted, object? value) => wanted?.Equals(value) != false;

    private T Any<T>(params T[] values) => values[random.Next(values.Length)];

    private T? Maybe<T>(T[] values) where T : struct => values.Length > 0 && random.Next(4) == 0 ? Any(values) : null;
}
