using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;

namespace Growr.Node.Running;

/// <summary>
/// The cores of one organization's books, which are opened when they are first needed. An open core has no actor
/// while nobody writes it, and costs a few kilobytes. Safe for many threads.
/// </summary>
/// <remarks>
/// The full books of loans and payments are the large ones. A cluster member may leave them out, and then fetches them
/// for whoever reads them. It always has the others, from which the pages for guests and investors are made.
/// </remarks>
internal sealed class TenantCores(GrowrNode node, Organization organization)
{
    private readonly Lock _turn = new();
    private Task<OpenedBooks>? _small;
    private Task<OpenedBooks>? _all;
    private Task _leavingOut = Task.CompletedTask;
    private long _keptUntil;
    private long? _writtenTo;
    private bool _hasEnded;

    /// <summary>The journal's offset up to which the books were written when they were first opened.</summary>
    public long WrittenTo => _writtenTo ?? 0;

    /// <summary>It blocks until they are open. Requests and jobs have awaited their own organization's.</summary>
    /// <exception cref="AskTimeoutException">That takes longer; ask again.</exception>
    /// <inheritdoc cref="OpenAsync"/>
    public OpenedBooks Here => WaitFor(OpenAsync());

    public bool HasAll => _all is { IsCompletedSuccessfully: true };

    /// <summary>A sandbox has no public books.</summary>
    private List<BookKind> Kinds => [.. AllBooks.Kinds.Where(kind => !(kind.IsPublic && organization.IsSandbox))];

    private IEnumerable<string> LargeNames => Kinds.Where(IsLarge).Select(NameOf);

    /// <summary>The same as <see cref="Here"/>, with the books of one name in any case.</summary>
    /// <param name="name">The name of a book.</param>
    /// <param name="isPublic">Whether it is the public one.</param>
    /// <param name="keptFor">For how long at least a large book stays on this member.</param>
    public OpenedBooks With(string name, bool isPublic, TimeSpan keptFor) =>
        WaitFor(IsLarge(name, isPublic) ? KeepAllAsync(keptFor) : OpenAsync());

    /// <summary>Gives the books that this process keeps. After a fault, the next call tries again.</summary>
    /// <exception cref="IOException">A core cannot be opened; the message says how to mend it.</exception>
    public Task<OpenedBooks> OpenAsync()
    {
        lock (_turn)
            return HasAll ? _all! : _small is { IsFaulted: false } ? _small : KeepAllAsync(TimeSpan.Zero);
    }

    /// <summary>Opens all but the large books, unless the disk has those: they must be compared too.</summary>
    /// <param name="isOnDisk">Whether the core of a name is on this disk.</param>
    /// <inheritdoc cref="OpenAsync"/>
    public async Task OpenSmallAsync(Func<string, bool> isOnDisk)
    {
        if (LargeNames.Any(isOnDisk))
        {
            await KeepAllAsync(2 * node.Settings.SleepAfter);
            return;
        }
        Task opening;
        lock (_turn) opening = _small = Task.Run(() => OpenKindsAsync(Kinds.FindAll(kind => !IsLarge(kind))));
        await opening;
        foreach (var name in LargeNames)
            ((MemberCoreStorage)node.Folder.Cores).LeaveOut(node.Keys.Writer(name).CoreKey);
    }

    /// <summary>Gives all books. A member may have to fetch them first, which can take minutes.</summary>
    /// <inheritdoc cref="OpenAsync"/>
    public Task<OpenedBooks> KeepAllAsync(TimeSpan keptFor)
    {
        lock (_turn)
        {
            _keptUntil = Math.Max(_keptUntil, Now + keptFor.Ticks);
            if (_all is { IsFaulted: false }) return _all;
            if (_hasEnded) return Task.FromResult(new OpenedBooks([], []));
            return _all = _leavingOut.ContinueWith(_ => OpenKindsAsync(Kinds), TaskScheduler.Default).Unwrap();
        }
    }

    /// <summary>Removes the large books from this member's disk, unless they are still to be kept.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    [SuppressMessage("Usage", "VSTHRD103", Justification = "The task has ended.")]
    public Task LeaveOutAsync()
    {
        lock (_turn)
        {
            // A book that is out of service is evidence.
            if (_hasEnded || !HasAll || Now < _keptUntil || _all!.Result is not { OutOfService: [] } all)
                return Task.CompletedTask;
            _small = Task.FromResult(all with { Handles = [.. all.Handles.Where(book => !IsLarge(book.Kind))] });
            _all = null;
            return _leavingOut = Task.Run(() => DeleteAsync([.. all.Handles.Where(book => IsLarge(book.Kind))]));
        }
    }

    /// <summary>When it returns, nothing is being opened or removed, and nothing will be.</summary>
    public async Task EndAsync()
    {
        Task running;
        lock (_turn)
        {
            _hasEnded = true;
            running = Task.WhenAll(_leavingOut, _all ?? Task.CompletedTask);
        }
        // Its callers hear of its fault.
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static long Now => Stopwatch.GetElapsedTime(0).Ticks;

    private static bool IsLarge(BookKind kind) => IsLarge(kind.Name, kind.IsPublic);

    private static bool IsLarge(string name, bool isPublic) => !isPublic && name is ("loans" or "payments");

    private string NameOf(BookKind kind) => BookCores.NameOf(organization.Id, kind, organization.BookEdition);

    private async Task<OpenedBooks> OpenKindsAsync(List<BookKind> kinds)
    {
        var sharesFull = node.Settings.SharesFullBooks && !organization.IsSandbox;
        var opened =
            await BookCores.OpenAsync(node.Feeds, organization.Id, kinds, sharesFull, organization.BookEdition);
        _writtenTo ??= opened.Handles.Select(book => BookWriter.OffsetOf(book.Core)).DefaultIfEmpty().Max();
        return opened;
    }

    private async Task DeleteAsync(List<BookHandle> books)
    {
        var cores = (MemberCoreStorage)node.Folder.Cores;
        foreach (var book in books)
        {
            var agreedBlocks = MemberCoreStorage.AgreedLengthOf(book.Core);
            await BookCores.DeleteAsync(node.Feeds, [NameOf(book.Kind)]);
            cores.LeaveOut(book.Key, agreedBlocks);
        }
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "Books are read without await, and are almost always open.")]
    private static OpenedBooks WaitFor(Task<OpenedBooks> opening) =>
        opening.IsCompleted || Task.WaitAny([opening], GrowrNode.Deadline) == 0
            ? opening.GetAwaiter().GetResult()
            : throw new AskTimeoutException("The books are still being opened.");
}
