using System.Threading.Channels;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;
using Database = Growr.Actors.Common.Database;

namespace Growr.Features.Core.Store;

/// <summary>
/// The one writer of <c>accounts.db</c>, as the journal has one: whatever waits goes to the file in one commit. SQLite
/// lets a second writer sleep until it looks again. With PostgreSQL it gets only plain statements.
/// </summary>
internal sealed class AccountsWriter : IDisposable
{
    private readonly AccountsDb _db;
    private readonly Database _plain;
    private readonly AsyncLocal<bool> _isWriting = new();
    private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(WaitingMax);

    /// <param name="db">Whose connection it writes through; it ends with the writer.</param>
    /// <param name="plain">Takes plain statements.</param>
    public AccountsWriter(AccountsDb db, Database plain)
    {
        (_db, _plain) = (db, plain);
        _ = Task.Run(WriteAsync);
    }

    /// <summary>Returns when the changes of a unit of work are stored, all of them.</summary>
    public Task StoreAsync(AccountsDb unit) => EnqueueAsync(new Job(unit, null));

    /// <summary>Returns when all these statements are stored.</summary>
    public Task StoreAsync(IReadOnlyList<Sql> statements) =>
        EnqueueAsync(new Job(null, null) { Statements = statements });

    /// <summary>Does a whole unit of work while nobody else writes: reads, and stores what it changes.</summary>
    public Task DoAloneAsync(AccountsDb unit, Func<Task> work) => EnqueueAsync(new Job(unit, work));

    /// <summary>Takes nothing more; what waits is still written.</summary>
    public void Dispose() => _jobs.Writer.TryComplete();

    private async Task EnqueueAsync(Job job)
    {
        // It would wait for itself.
        if (_isWriting.Value)
            throw new InvalidOperationException("A unit of work that is being stored began another one.");
        await _jobs.Writer.WriteAsync(job);
        await job.Done.Task;
    }

    private async Task WriteAsync()
    {
        _isWriting.Value = true;
        while (await _jobs.Reader.WaitToReadAsync())
        {
            var (batch, alone) = (new List<Job>(), (Job?)null);
            while (alone is null && batch.Count < BatchMax && _jobs.Reader.TryRead(out var job))
                if (job.Work is null)
                    batch.Add(job);
                else
                    alone = job;
            await StoreAsync(batch.FindAll(job => job.Unit is null));
            await StoreAsync(batch.FindAll(job => job.Unit is not null));
            if (alone is not null)
                End(alone, await FaultOfAsync([alone]));
        }
        await _db.DisposeAsync();
    }

    private async Task StoreAsync(List<Job> batch)
    {
        if (batch.Count == 0)
            return;
        var fault = await FaultOfAsync(batch);
        // One unit that cannot be stored does not take others with it. A server that is away is asked only once.
        var isForAll = fault is null || batch.Count == 1 || StorageFaults.Of(fault) == StorageFault.Gap;
        foreach (var job in batch)
            End(job, isForAll ? fault : await FaultOfAsync([job]));
    }

    /// <summary>Stores all or nothing.</summary>
    /// <returns>Why nothing.</returns>
    private async Task<Exception?> FaultOfAsync(List<Job> jobs)
    {
        try
        {
            await (jobs[0].Unit is null
                ? _plain.WriteAsync(jobs.SelectMany(job => job.Statements))
                : StoreUnitsAsync(jobs));
            return null;
        }
        // Whatever it is, those who wait are told, and those who come later must find the writer here.
        catch (Exception fault)
        {
            return fault;
        }
    }

    private async Task StoreUnitsAsync(List<Job> jobs)
    {
        foreach (var job in jobs)
            if (job.Work is { } work)
                await work();
        await using var transaction = await _db.Database.BeginTransactionAsync();
        var (connection, shared) = (_db.Database.GetDbConnection(), transaction.GetDbTransaction());
        foreach (var job in jobs)
            await job.Unit!.StoreInAsync(connection, shared);
        await transaction.CommitAsync();
    }

    private static void End(Job job, Exception? fault)
    {
        if (fault is null)
            job.Done.SetResult();
        else
            job.Done.SetException(fault);
    }

    private const int WaitingMax = 1_000;
    private const int BatchMax = 50;

    /// <param name="Unit">With its changes; null for plain statements.</param>
    /// <param name="Work">What makes the changes; null where they are made.</param>
    private sealed record Job(AccountsDb? Unit, Func<Task>? Work)
    {
        public IReadOnlyList<Sql> Statements { get; init; } = [];

        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
