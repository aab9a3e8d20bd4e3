using System.Threading.Channels;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace Growr.Features.Core.Store;

/// <summary>
/// The one writer of <c>accounts.db</c>, as the journal has one: whatever waits goes to the file in one commit. SQLite
/// lets a second writer sleep until it looks again.
/// </summary>
internal sealed class AccountsWriter : IDisposable
{
    private readonly AccountsDb _db;
    private readonly AsyncLocal<bool> _isWriting = new();
    private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(WaitingMax);

    /// <param name="db">Whose connection it writes through; it ends with the writer.</param>
    public AccountsWriter(AccountsDb db)
    {
        _db = db;
        _ = Task.Run(WriteAsync);
    }

    /// <summary>Returns when the changes of a unit of work are stored, all of them.</summary>
    public Task StoreAsync(AccountsDb unit) => EnqueueAsync(new Job(unit, null));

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
            // One unit that cannot be stored does not take others with it.
            if (batch.Count > 0 && await FaultOfAsync(batch) is { } fault)
                foreach (var job in batch)
                    End(job, batch.Count == 1 ? fault : await FaultOfAsync([job]));
            else
                foreach (var job in batch)
                    End(job, null);
            if (alone is not null)
                End(alone, await FaultOfAsync([alone]));
        }
        await _db.DisposeAsync();
    }

    /// <summary>Stores all or nothing.</summary>
    /// <returns>Why nothing.</returns>
    private async Task<Exception?> FaultOfAsync(List<Job> jobs)
    {
        try
        {
            foreach (var job in jobs)
                if (job.Work is { } work)
                    await work();
            await using var transaction = await _db.Database.BeginTransactionAsync();
            var (connection, shared) = (_db.Database.GetDbConnection(), transaction.GetDbTransaction());
            foreach (var job in jobs)
                await job.Unit.StoreInAsync(connection, shared);
            await transaction.CommitAsync();
            return null;
        }
        // Whatever it is, those who wait are told, and those who come later must find the writer here.
        catch (Exception fault)
        {
            return fault;
        }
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

    /// <param name="Unit">With its changes.</param>
    /// <param name="Work">What makes the changes; null where they are made.</param>
    private sealed record Job(AccountsDb Unit, Func<Task>? Work)
    {
        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
