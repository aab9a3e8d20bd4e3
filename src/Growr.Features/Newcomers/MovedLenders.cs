using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;
using Growr.Node.Tenancy;

namespace Growr.Features.Newcomers;

/// <summary>Finds the new address of a lender for those who look for it here.</summary>
internal static class MovedLenders
{
    /// <summary>Null unless the project was public, and its lender has moved.</summary>
    public static Organization? MovedLenderOf(this GrowrNode node, ProjectKey project) =>
        node.Organizations.FirstOrDefault(lender => lender is { Move: not null, IsSandbox: false, IsFund: false }
            && node.Keeps(lender.Id) && node.BooksOf(lender.Id)
                .ReadIfSound("projects", book => book.Rows(BookKeys.Project(project)), isPublic: true)
                .Any(row => row.Value.Text("key") == project.Value));

    /// <summary>Those that were deleted after their move. Only their ID and the move are left.</summary>
    public static IEnumerable<Departure> DeletedAfterMove(this GrowrNode node) =>
        Departures.ListedIn(node.PersonKeys.Custody).Where(left => node.FindOrganization(new(left.Id)) is null);
}
