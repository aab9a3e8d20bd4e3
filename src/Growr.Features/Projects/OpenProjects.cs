using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Projects;

/// <summary>Projects of all organizations: public ones that give loans, and those an investor was invited to.</summary>
internal static class OpenProjects
{
    /// <summary>Null when there is none.</summary>
    public static async Task<ProjectShown?> FindAsync(Call call, ProjectKey key) =>
        Rows(call, BookKeys.Project(key))
            .FirstOrDefault(one => one.Row.Text("key") == key.Value) is { Row: not null } found
            ? await ShownAsync(call, found.Organization.Id, key)
            : null;

    public static async Task<ProjectShown?> ShownAsync(Call call, TenantId tenant, ProjectKey key) =>
        await call.Node.Projects.Find(tenant, key) is { } project
            ? ProjectShown.ToOthers(call.Node, tenant, project)
            : null;

    /// <summary>Their rows below a prefix, from the books that the caller's right opens.</summary>
    public static IEnumerable<(Organization Organization, JsonObject Row)> Rows(Call call, string prefix)
    {
        // Every project in a public copy is public.
        var isCopy = call.Scope == Scope.PublicCopy;
        return
            from organization in call.Node.Organizations
            where call.Node.Has(organization.Id) && !(isCopy && organization.IsSandbox)
            let books = call.Node.BooksOf(organization.Id)
            let invited = call.Scope == Scope.PublicOrInvited ? InvitedTo(books, call.User) : []
            from row in books.ReadIfSound("projects", book => book.Rows(prefix), isPublic: isCopy)
                .Select(row => row.Value)
            where invited.Contains(row.Text("key")) || (!organization.IsSandbox
                && (isCopy || (bool?)row["isPublic"] == true) && (string?)row["status"] == "ACTIVATED")
            select (organization, row);
    }

    private static HashSet<string> InvitedTo(TenantBooks books, ActorId investor) =>
    [
        .. books.ReadIfSound("funding", book => IntentRows.OfInvestor(book, investor))
            .Where(one => Intent.OpensProject(one.Status)).Select(one => one.Project.Value),
    ];
}
