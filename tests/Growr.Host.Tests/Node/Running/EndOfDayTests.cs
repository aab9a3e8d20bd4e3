using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Lists;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class EndOfDayTests(ToldFolder told)
{
    [Fact]
    public async Task A_payment_whose_code_nobody_used_is_void_when_the_day_is_closed()
    {
        using var folder = told.Copy();
        var clock = new DemoClock(new DateTimeOffset(2026, 9, 1, 9, 0, 0, TimeSpan.Zero));
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Clock = clock });
        var tenant = node.Organizations[0].Id;
        var books = node.BooksOf(tenant);
        var loan = await LateLoanAsync(node, tenant);
        var payment = new PaymentKey(Ids.NewRandom());
        var id = PaymentGateway.IdOf(tenant, payment);
        var asked = await node.Payments.RequestCashCode(id, new CommandId(Ids.NewOrdered()), new ActorId("agent"), loan.Key, loan.ProjectKey,
            loan.OutstandingPrincipal, clock.Today);
        Assert.NotNull(asked.Code);
        await books.ShowAsync(id, (await node.Payments.Find(tenant, payment))!.Version);
        Assert.Equal(payment, Assert.Single(PaymentBook.Waiting(books.Read("payments"))));

        clock.GoTo(clock.Today.AddDays(1));
        await new EndOfDay(node, tenant).CloseAsync(clock.Today.AddDays(-1));
        var voided = (await node.Payments.Find(tenant, payment))!;
        Assert.Equal(PaymentStatus.Expired, voided.Status);
        await books.ShowAsync(id, voided.Version);
        Assert.Empty(PaymentBook.Waiting(books.Read("payments")));
    }

    [Fact]
    public async Task A_day_ends_for_everybody_else_when_a_book_is_out_of_service()
    {
        using var folder = told.Copy();
        ToldFolder.Contradict(folder, "loans", isPublic: false);
        var clock = new DemoClock(new DateTimeOffset(2026, 9, 1, 9, 0, 0, TimeSpan.Zero));
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Clock = clock });
        var tenant = node.Organizations[0].Id;
        var day = new EndOfDay(node, tenant);
        await day.CloseAsync(clock.Today);
        Assert.Equal(["loans"], day.Unread);
        Assert.Equal(clock.Today.AddDays(1), await node.Dates.OfAsync(tenant));
    }

    [Fact, Slow]
    public async Task A_loan_is_left_alone_until_its_due_date_and_ages_once_for_the_missed_days_after_it()
    {
        await using var house = new Features.Loans.LendingHouse();
        await house.InitializeAsync();
        var (node, tenant) = (house.Node, new TenantId(house.Organization));
        var (borrower, person) = await house.BorrowerAsync("+254744240001");
        var key = new LoanKey(await house.AppliedAsync(borrower, person));
        await house.PaidOutAsync(borrower, key.Value);
        var (days, lists) = (new EndOfDay(node, tenant), await node.ListsAsync(tenant));
        var (id, dueOn) = (LendingGateway.IdOf(tenant, key), (await node.Lending.Find(tenant, key))!.Schedule[0].Due);
        Assert.DoesNotContain(days.Open(node.BooksOf(tenant), lists, dueOn.AddDays(-1)), one => one.Id == id);
        Assert.Contains((id, dueOn), days.Open(node.BooksOf(tenant), lists, dueOn));

        await days.CloseAsync(house.Clock.Today, dueOn.AddDays(3), TestContext.Current.CancellationToken);
        Assert.Equal([3], node.Journal.ReadOf([id], long.MaxValue).Select(stored => stored.Event)
            .OfType<LoanEvents.LoanAged>().Select(aged => aged.DaysPastDue));
    }

    private static async Task<LoanView> LateLoanAsync(GrowrNode node, TenantId tenant) =>
        (await node.Lending.Find(tenant, node.DefaultedLoanOf(tenant)))!;
}
