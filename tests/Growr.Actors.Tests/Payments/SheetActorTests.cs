using System.Collections.Concurrent;
using System.Threading.Channels;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Support;
using Microsoft.Extensions.Time.Testing;
using static Growr.Actors.Tests.Payments.PaymentExamples;
using static Growr.Actors.Tests.Payments.SheetExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Payments;

/// <summary>A sheet and its payments as running entities; loans and funds are played by the test.</summary>
public sealed class SheetActorTests : IAsyncDisposable
{
    private readonly ConcurrentQueue<LoanCommands.RegisterRepayment> _toLoans = [];
    private readonly LocalEntities _entities = new LocalEntities(NodeTypes.All, new FakeTimeProvider(Decisions.Now))
        .With<Sheet, ISheetCommand, ISheetEvent>(Sheet.Kind)
        .With<Payment, IPaymentCommand, IPaymentEvent>(EntityKinds.Payments);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_kill_at_each_line_books_every_line_once(bool hasArrived)
    {
        var (cut, seen) = (Channel.CreateUnbounded<IEntityMessage>(), new HashSet<EntityId>());
        _entities.Intercept = message =>
            message is PaymentCommands.AddSheetPayment && seen.Add(message.EntityId) && cut.Writer.TryWrite(message)
                ? LocalEntities.Lost
                : Play(message);
        await _entities.Ask<Replies.Done>(Open());
        await _entities.Ask<Replies.Done>(Submit(550, 300, 100));
        for (var line = 0; line < 3; line++)
        {
            var payment = await cut.Reader.ReadAsync().AsTask().WaitAsync(Answers.Within);
            if (hasArrived)
            {
                await _entities.Ask<Replies.Done>(payment);
                await _entities.RestartAsync(payment.EntityId);
            }
            await _entities.RestartAsync(SheetId);
            _entities.Wake(SheetId);
        }
        await BookedOnceAsync();
    }

    [Fact]
    public async Task Two_senders_at_once_book_every_line_once()
    {
        _entities.Intercept = Play;
        await _entities.Ask<Replies.Done>(Open());
        var (agent, admin) = (Submit(550, 300, 100), Submit(550, 300, 100) with { By = Admin });
        await Task.WhenAll(_entities.Ask<Replies.Done>(agent), _entities.Ask<Replies.Done>(admin));
        await BookedOnceAsync();
    }

    public ValueTask DisposeAsync() => _entities.DisposeAsync();

    private async Task BookedOnceAsync()
    {
        await Wait.UntilAsync(async () =>
            (await _entities.Ask<SheetView>(new SheetQueries.GetSheet(SheetId))).Status == SheetStatus.Booked);
        Assert.Equal([(Loan(0).Value, Kes(550)), (Loan(1).Value, Kes(300)), (Loan(2).Value, Kes(100))],
            _toLoans.Select(one => (one.EntityId.Key, one.Amount)));
    }

    private object? Play(IEntityMessage message)
    {
        if (message is LoanCommands.RegisterRepayment repayment)
            _toLoans.Enqueue(repayment);
        return message.EntityId.Kind is EntityKinds.Loans or EntityKinds.Funding ? Agree(new("", message)) : null;
    }
}
