using Growr.Actors.Books;

namespace Growr.Features.Accounts.Approving;

/// <summary>The investors whom a decision concerns.</summary>
/// <param name="FindIn">Finds them in the organization's funding book.</param>
internal sealed record Affected(Func<BookReader, IEnumerable<ActorId>> FindIn)
{
    public static readonly Affected All = new(IntentRows.Investors);

    public static Affected In(ProjectKey project) => new(book => IntentRows.Investors(book, project));

    public static Affected Only(IEnumerable<ActorId> investors) => new(_ => investors);
}
