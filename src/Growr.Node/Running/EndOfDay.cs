using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Node.Lists;

namespace Growr.Node.Running;

/// <summary>
/// Closes a tenant's business days: ages the loans that a day can change,
/// voids payments whose codes are too old, ends projects that are over and idle
/// investment intents, then closes the day itself, upon which the public books are written; returns when they are. Every command carries an id made of the
/// date, so doing it twice changes nothing.
/// </summary>
public sealed class EndOfDay(GrowrNode node, TenantId tenant)
{
    private readonly ConcurrentDictionary<EntityId, Refusal> _late = [];
    private readonly List<string> _unread = [];
    private DateOnly _closed;

    /// <summary>
    /// Who could not end a day, and why. One loan must not keep everybody's day open: it is passed over until <see cref="RetryAsync"/>,
    /// and then makes up for all days at once.
    /// </summary>
    public IReadOnlyDictionary<EntityId, Refusal> Late => _late;

    /// <summary>Books that were out of service when days were closed last. Who stands in them makes up for these days once they are mended.</summary>
    public IReadOnlyList<string> Unread => _unread;

    /// <inheritdoc cref="CloseAsync(DateOnly, DateOnly, CancellationToken)"/>
    public Task CloseAsync(DateOnly on) => CloseAsync(on, on, CancellationToken.None);

    /// <summary>Closes days in order. The books are waited for once, so that many missed days cost little.</summary>
    /// <exception cref="InvalidOperationException">A day itself could not be closed.</exception>
    public async Task CloseAsync(DateOnly first, DateOnly last, CancellationToken stop)
    {
        var (books, calendar, version) = (node.BooksOf(tenant), BusinessDay.IdOf(tenant), 0L);
        var lists = await CaughtUpAsync(stop);
        var open = Open(books, lists, last);
        var inRuns = first < last ? await InRunsAsync(lists, last) : [];
        var runEnd = first.AddDays(-1);
        for (var on = first; on <= last; on = on.AddDays(1))
        {
            // These loans go ahead of the business date, so that a crash leaves none of them behind it.
            if (on > runEnd)
                await EndRunAsync(inRuns, on, runEnd = RunEnd(on, last), stop);
            var awake = open.Where(one => one.From <= on).Select(one => one.Id);
            var aged = inRuns.Where(loan => loan.Value <= runEnd).Select(loan => loan.Key);
            await EndAsync(awake.Union(MovedBy(lists, on)).Except(aged), on, stop);
            // Senior terms are judged by what the day has made of the loans.
            await EndAsync(open.Where(one => one.Id.Kind == EntityKinds.Projects)
                .Select(one => one.Id with { Kind = EntityKinds.Funding }), on, stop);
            var close = new BusinessDayCommands.CloseDay(calendar, CommandOf(on), ActorId.System, on);
            version = await node.Entities.Send(close) switch
            {
                Replies.Done done => done.Version,
                Replies.Refused refused => throw new InvalidOperationException($"The end of {on:yyyy-MM-dd} was refused: {refused.Refusal.Message}"),
                var other => throw new UnreachableException(other.GetType().Name),
            };
            _closed = on;
        }
        await books.ShowAsync(calendar, version);
    }

    /// <summary>Asks again who is late.</summary>
    public async Task RetryAsync(CancellationToken stop)
    {
        if (_late.IsEmpty) return;
        var late = _late.Keys.ToList();
        _late.Clear();
        await EndAsync(late, _closed, stop);
    }

    /// <summary>Brings the lists to the new date, so that the first person who asks need not wait for that.</summary>
    public async Task AgeListsAsync(CancellationToken stop) => await (await CaughtUpAsync(stop)).AgedAsync();

    /// <summary>Waits for the books for as long as they get on, and not only as long as a request would.</summary>
    private async Task<CurrentLists> CaughtUpAsync(CancellationToken stop)
    {
        while (true)
        {
            var (books, began) = (node.BooksOf(tenant), Stopwatch.GetTimestamp());
            try { return await node.ListsAsync(tenant).WaitAsync(stop); }
            // Books that fail say so at once.
            catch (AskTimeoutException) when (Stopwatch.GetElapsedTime(began) > BacklogMin)
            {
                await books.AnswerAsync().WaitAsync(stop);
            }
        }
    }

    /// <summary>Everybody on whom the days up to one may leave a mark, with the first day that may.</summary>
    internal List<(EntityId Id, DateOnly From)> Open(TenantBooks books, ListReader lists, DateOnly last)
    {
        _unread.Clear();
        var projects = In("projects", book => book.Rows(BookKeys.AllProjects).Select(row => (Key: new ProjectKey(row.Key[BookKeys.AllProjects.Length..]), IsClosed: row.Value["status"]!.GetValue<string>() == "CLOSED")));
        var closed = projects.Where(one => one.IsClosed).Select(one => one.Key).ToHashSet();
        var loans = In("loans", _ => lists.Loans(new LoanFilter { WakesBy = last })
            .Select(loan => (LendingGateway.IdOf(tenant, loan.Key), loan.WakesOn!.Value)));
        EntityId[] others =
        [
            .. In("payments", book => PaymentBook.Waiting(book).Select(key => PaymentGateway.IdOf(tenant, key))),
            .. projects.Select(one => ProjectGateway.IdOf(tenant, one.Key)),
            // A bank may take back what settled one. What a closed project still owes is never paid.
            .. In("funding", book => IntentRows.All(book).Where(one => Intent.MayEnd(one.Status) || (one.Status == IntentStatus.Settled && !closed.Contains(one.Project))).Select(one => IntentGateway.IdOf(tenant, one.Id)).Distinct()),
        ];
        return [.. loans, .. others.Select(id => (id, DateOnly.MinValue))];

        // The others' days must not stand still with one book.
        List<T> In<T>(string name, Func<BookReader, IEnumerable<T>> open)
        {
            try { return [.. open(books.Read(name))]; }
            catch (CoreOutOfServiceException) { _unread.Add(name); }
            return [];
        }
    }

    /// <summary>The running loans that can end many days at once, each with the first day that may change it.</summary>
    private async Task<Dictionary<EntityId, DateOnly>> InRunsAsync(ListReader lists, DateOnly last)
    {
        var loans = new Dictionary<EntityId, DateOnly>();
        if (_unread.Contains("loans"))
            return loans;
        var running = lists.Loans(new() { WakesBy = last, IsRunning = true }).ToList();
        foreach (var project in running.GroupBy(loan => loan.ProjectKey))
            if (!await SeniorDays.AreJudgedAsync(node, tenant, project.Key))
                foreach (var loan in project)
                    loans[LendingGateway.IdOf(tenant, loan.Key)] = loan.WakesOn!.Value;
        return loans;
    }

    /// <summary>A month's figures are published when it ends, and a day off moves due dates.</summary>
    private DateOnly RunEnd(DateOnly first, DateOnly last)
    {
        var (on, days) = (first, node.FindOrganization(tenant)?.WorkingDays);
        while (on < last && on.AddDays(1).Day != 1 && days?.NextAfterDayOff(on) is null)
            on = on.AddDays(1);
        return on;
    }

    private Task EndRunAsync(
        Dictionary<EntityId, DateOnly> loans, DateOnly first, DateOnly last, CancellationToken stop) =>
        EndAsync(loans.Keys.Where(id => loans[id] <= last), last, stop, id => loans[id] > first ? loans[id] : first);

    /// <summary>A day off also moves instalments that are paid, whose loans would sleep through it.</summary>
    private List<EntityId> MovedBy(ListReader lists, DateOnly on) =>
        node.FindOrganization(tenant)?.WorkingDays?.NextAfterDayOff(on) is null || _unread.Contains("loans")
            ? []
            : [.. lists.LoansDueOn(on).Select(loan => LendingGateway.IdOf(tenant, loan.Key))];

    private async Task EndAsync(
        IEnumerable<EntityId> entities, DateOnly on, CancellationToken stop, Func<EntityId, DateOnly>? fromOn = null)
    {
        foreach (var some in entities.Where(id => !_late.ContainsKey(id)).Chunk(AheadOfBooksMax))
        {
            await EndEachAsync(some, on, fromOn, stop);
            if (some.Length == AheadOfBooksMax) await CaughtUpAsync(stop);
        }
    }

    private Task EndEachAsync(
        EntityId[] entities, DateOnly on, Func<EntityId, DateOnly>? fromOn, CancellationToken stop) =>
        Parallel.ForEachAsync(
        entities, new ParallelOptions { MaxDegreeOfParallelism = AtOnceMax, CancellationToken = stop }, async (id, _) =>
        {
            var ending = id.Kind switch
            {
                EntityKinds.Intents => IntentMoney.EndDayAsync(node, id, CommandOf(on), on),
                EntityKinds.Funding => SeniorDays.EndAsync(node, id, CommandOf(on), on),
                _ => node.Entities.Send(EndOf(id, on, fromOn?.Invoke(id))),
            };
            if (await ending is Replies.Refused refused) _late[id] = refused.Refusal;
        });

    private IEntityCommand EndOf(EntityId id, DateOnly on, DateOnly? fromOn) => id.Kind switch
    {
        EntityKinds.Loans => new LoanCommands.EndDay(id, CommandOf(on), ActorId.System, on)
        {
            NextWorkingOn = node.FindOrganization(tenant)?.WorkingDays?.NextAfterDayOff(on),
            FromOn = fromOn,
        },
        EntityKinds.Payments => new PaymentCommands.ExpirePayment(id, CommandOf(on), ActorId.System),
        EntityKinds.Projects => new ProjectCommands.EndDay(id, CommandOf(on), ActorId.System, on),
        _ => throw new UnreachableException(id.Kind),
    };

    private static CommandId CommandOf(DateOnly on) => new($"end-of-day:{on:yyyy-MM-dd}");

    // Enough that some who do not answer hold nobody up for long.
    private const int AtOnceMax = 16;

    // Lists wait for the books, and people use them meanwhile.
    private const int AheadOfBooksMax = 500;
    private static readonly TimeSpan BacklogMin = TimeSpan.FromSeconds(20);
}
