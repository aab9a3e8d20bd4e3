using Growr.Actors.Tenancy;

namespace Growr.Features.Live;

/// <summary>
/// Books that you can follow: the public ones of every organization and, for admins, the full ones of their own.
/// </summary>
/// <param name="IsOwn">True for only the books of your own organization.</param>
[Named("books"), Needs(Act.ReadProjects)]
internal sealed record ListBooks(bool IsOwn = false) : ListQuery<Page<FollowedBook>>
{
    protected override Task<Page<FollowedBook>> RunAsync(Call call) =>
        Task.FromResult(this.PageOf(
            FollowedBook.Of(call).Select(found => found.Book).Where(one => !IsOwn || one.OrganizationId == call.Tenant),
            "book/", one => $"{one.OrganizationId}/{one.Name}/{(one.IsPublic ? "public" : "full")}"));
}
