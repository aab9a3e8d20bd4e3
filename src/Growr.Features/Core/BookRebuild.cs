using Growr.Actors.Tenancy;

namespace Growr.Features.Core;

/// <summary>
/// Lost or restored books are written again after the start. Until then they lack rows, and an answer from them would
/// pass for a complete one.
/// </summary>
internal static class BookRebuild
{
    /// <summary>Opens an organization that is closed. That can find damage, after its caller was let in.</summary>
    /// <exception cref="RefusedError">ORG_STOPPED.</exception>
    public static async Task RequireOpenAsync(this GrowrNode node, TenantId tenant)
    {
        if (node.Books.GetValueOrDefault(tenant) is not { IsClosed: true } books) return;
        await books.OpenAsync();
        node.Guard.RequireRunning(tenant);
    }

    /// <summary>Waits for the books that a use case can read. The public's costly lists read those of all.</summary>
    public static Task BooksRebuiltAsync(this GrowrNode node, Caller caller, UseCaseInfo info) =>
        info is { Access.NeedsSession: false, IsCostly: true }
            ? AllRebuiltAsync(node, caller)
            : node.BooksRebuiltAsync(caller, info.Access);

    /// <summary>Waits for the books that a caller can read. Operators and people's own accounts do not wait.</summary>
    public static Task BooksRebuiltAsync(this GrowrNode node, Caller caller, Access access) =>
        access.Act is null ? Task.CompletedTask
        : caller.Role == Role.Investor || (!caller.IsSignedIn && !access.NeedsSession) ? AllRebuiltAsync(node, caller)
        : node.Books.GetValueOrDefault(caller.Tenant)?.RebuiltAsync() ?? Task.CompletedTask;

    // LIMIT: the public sees the dated rows of an organization that was just taken in grow, instead of waiting for it.
    private static Task AllRebuiltAsync(GrowrNode node, Caller caller) => Task.WhenAll(
        node.Books.Where(books => !books.Value.IsRebuilt && (caller.Role == Role.Investor || !books.Value.IsTakenIn))
            .Select(books => node.Guard.WaitAsync(books.Key, books.Value.RebuiltAsync)));
}
