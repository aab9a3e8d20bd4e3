using Growr.Actors.Tenancy;

namespace Growr.Features.Live;

/// <summary>Sends a book as it is now, and again when it has grown. One message can cover several additions.</summary>
/// <param name="Key">Public key of the book.</param>
[Needs(Act.ReadProjects)]
internal sealed record BookGrew([property: Id] string Key) : Subscription<FollowedBook>
{
    protected override IAsyncEnumerable<FollowedBook> FollowAsync(Call call, CancellationToken stop)
    {
        var (book, handle) = FollowedBook.Of(call).FirstOrDefault(found => found.Book.Key == Key);
        if (handle is null)
            throw RefusedError.NotFound("No such book.");
        return Changes.OfAsync(call, new Topic.Book(handle.Key), _ =>
            Task.FromResult<FollowedBook?>(book with { LengthBlocks = (long)handle.Core.Head.LengthBlocks }), stop);
    }
}
