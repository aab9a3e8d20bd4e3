using Growr.Features.Accounts;

namespace Growr.Web.Portals;

/// <summary>For pages that are about one person.</summary>
internal static class Persons
{
    /// <exception cref="RefusedError">NOT_FOUND, also for somebody whom the visitor may not see.</exception>
    public static async Task<User> PersonAsync(this Visit visit, string id) =>
        await visit.AskAsync(new GetUser(new(id))) ?? throw MemberAccess.NoSuchUser;
}
