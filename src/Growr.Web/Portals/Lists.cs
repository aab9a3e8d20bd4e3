using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Registers;

namespace Growr.Web.Portals;

/// <summary>Reads the pages of the lists that use cases answer with.</summary>
internal static class Lists
{
    public static List<T> Items<T>(this Page<T> page) where T : class => [.. page.Edges.Select(edge => edge.Node)];

    /// <summary>Null on the last page.</summary>
    public static string? Next<T>(this Page<T> page) where T : class =>
        page.PageInfo.HasNextPage ? page.PageInfo.EndCursor : null;

    /// <summary>The sum of amounts in one currency; null if there are none.</summary>
    public static Money? Total<T>(this IEnumerable<T> rows, Func<T, Money?> amount) =>
        rows.Select(amount).Aggregate((Money?)null, (sum, one) => sum is null ? one : one is null ? sum : sum + one);

    /// <inheritdoc cref="AllAsync{T}(Func{string, Task{Page{T}}})"/>
    public static Task<List<T>> AllAsync<T>(this Visit visit, ListQuery<Page<T>> list) where T : class =>
        AllAsync(after => visit.AskAsync(list with { First = Paging.SizeMax, After = after }));

    /// <summary>The active admins of an organization whose accounts wait for a confirmation.</summary>
    public static async Task<List<User>> UnconfirmedAdminsAsync(this Visit visit, TenantId organization) =>
        (await visit.AdminsAsync(organization)).FindAll(admin => !admin.SetUpBy.IsEmpty);

    /// <summary>Whether an admin's account is surely another person's than the one who looks.</summary>
    public static bool IsApart(this Visit visit, User admin) =>
        new AdminAccount(admin.Id, admin.StaffSetUpBy).IsApartFrom(new(visit.Me!.Id, visit.Me.SetUpBy));

    public static Task<List<User>> AdminsAsync(this Visit visit, TenantId organization)
    {
        var admins = new ListMembers(organization, UserType.OriginatorAdmin, UserStatus.Active) { First = 100 };
        return AllAsync<User>(async after => await visit.AskAsync(admins with { After = after }));
    }

    /// <summary>All pages, for lists that stay short, such as projects and agents.</summary>
    public static async Task<List<T>> AllAsync<T>(Func<string?, Task<Page<T>>> ask) where T : class
    {
        var (all, after) = (new List<T>(), (string?)null);
        do
        {
            var page = await ask(after);
            all.AddRange(page.Items());
            after = page.Next();
        }
        while (after is not null);
        return all;
    }
}
