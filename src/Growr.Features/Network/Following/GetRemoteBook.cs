using Growr.Actors.Tenancy;
using Growr.Features.Network.Remote;

namespace Growr.Features.Network.Following;

/// <summary>The investors' book that `remoteLoans` shows; null until it was copied.</summary>
/// <param name="Id">ID of the remote intent.</param>
[Named("remoteBook"), Needs(Act.HandleIntents), ForKeys(ApiRight.ReadInvestments)]
internal sealed record GetRemoteBook(string Id) : Query<RemoteBookView?>
{
    protected override async Task<RemoteBookView?> RunAsync(Call call) =>
        await call.DealAsync(Id) is var deal
        && await call.Get<FollowedBooks>().ShownAsync(deal.LoansAt, deal.ProjectKey) is { } book
            ? new(book.Book, (int)book.LengthBlocks, book.TreeHash!, book.HeardAt!.Value, book.Conflict)
            : null;
}

/// <summary>This node's copy of an investors' book. Investors of one project can compare theirs.</summary>
/// <param name="Key">Key of the book. All investors of the project must have the same.</param>
/// <param name="Length">Number of blocks that were read.</param>
/// <param name="TreeHash">Hash of these blocks in hex. At the same length, all investors must have the same.</param>
/// <param name="HeardAt">When the lender last had nothing newer.</param>
/// <param name="Conflict">JSON that proves that the lender signed two versions; null without such a proof.</param>
internal sealed record RemoteBookView(
    [property: Id] string Key, int Length, string TreeHash, DateTimeOffset HeardAt, string? Conflict);
