using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Tenancy;

namespace Growr.Node.Running;

/// <summary>
/// The cores of one organization's books, which are opened when they are first needed. An open core has no actor
/// while nobody writes it, and costs a few kilobytes. Safe for many threads.
/// </summary>
/// <param name="feeds">The catalog.</param>
/// <param name="organization">A sandbox has no public books, and shares none.</param>
/// <param name="sharesFull">Whether peers find the full books too.</param>
internal sealed class TenantCores(IActorRef feeds, Organization organization, bool sharesFull)
{
    private readonly Lock _turn = new();
    private Task<OpenedBooks>? _all;
    private bool _hasEnded;

    /// <summary>The journal's offset up to which the books were written when they were opened.</summary>
    public long WrittenTo { get; private set; }

    /// <summary>It blocks until they are open. Requests and jobs have awaited their own organization's.</summary>
    /// <exception cref="AskTimeoutException">That takes longer; ask again.</exception>
    /// <inheritdoc cref="OpenAsync"/>
    public OpenedBooks Here => WaitFor(OpenAsync());

    /// <summary>After a fault, the next call tries again.</summary>
    /// <exception cref="IOException">A core cannot be opened; the message says how to mend it.</exception>
    public Task<OpenedBooks> OpenAsync()
    {
        lock (_turn)
            return _all is { IsFaulted: false } ? _all
                : _hasEnded ? Task.FromResult(new OpenedBooks([], []))
                : _all = Task.Run(() => OpenKindsAsync(Kinds));
    }

    /// <summary>When it returns, nothing is being opened, and nothing will be.</summary>
    public async Task EndAsync()
    {
        Task opening;
        lock (_turn)
        {
            _hasEnded = true;
            opening = _all ?? Task.CompletedTask;
        }
        // Its callers hear of its fault.
        await opening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private List<BookKind> Kinds => [.. AllBooks.Kinds.Where(kind => !(kind.IsPublic && organization.IsSandbox))];

    private async Task<OpenedBooks> OpenKindsAsync(List<BookKind> kinds)
    {
        var opened = await BookCores.OpenAsync(
            feeds, organization.Id, kinds, sharesFull && !organization.IsSandbox, organization.BookEdition);
        WrittenTo = opened.Handles.Select(book => BookWriter.OffsetOf(book.Core)).DefaultIfEmpty().Max();
        return opened;
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "Books are read without await, and are almost always open.")]
    private static OpenedBooks WaitFor(Task<OpenedBooks> opening) =>
        opening.IsCompleted || Task.WaitAny([opening], GrowrNode.Deadline) == 0
            ? opening.GetAwaiter().GetResult()
            : throw new AskTimeoutException("The books are still being opened.");
}
