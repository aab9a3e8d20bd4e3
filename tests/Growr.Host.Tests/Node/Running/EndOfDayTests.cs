using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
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

    private static async Task<LoanView> LateLoanAsync(GrowrNode node, TenantId tenant) =>
        (await node.Lending.Find(tenant, LoanBook.WithStatus(node.BooksOf(tenant).Read("loans"), LoanStatus.Defaulted).First()))!;
}
