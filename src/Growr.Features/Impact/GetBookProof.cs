namespace Growr.Features.Impact;

/// <summary>
/// Rows of a public book with what proves them: the signed head, and the blocks of the book's index that lead to the
/// rows, so that none can be changed or left out. At most 500 rows. Null if there is no such public book here.
/// A node of a network also answers from its copies, and with null for rows that it has not copied.
/// </summary>
/// <param name="Book">Public key of the book, in z-base-32.</param>
/// <param name="Prefix">What the keys of the rows begin with, such as agg/ for monthly figures.</param>
/// <param name="After">Key of the last row of the answer before.</param>
/// <param name="Since">A length that the book had. The nodes then also prove that it has only grown since.</param>
[Named("bookProof"), Anyone, Costly]
internal sealed record GetBookProof(string Book, string Prefix, string? After = null, long Since = 0)
    : Query<BookProof?>
{
    protected override async Task<BookProof?> RunAsync(Call call) =>
        call.Get<PublishedProjects>().Books().Select(one => one.Book).FirstOrDefault(one =>
            one.Key.ToId() == Book) is { } book
            ? BookProof.Of(book.Core, Prefix, After, (ulong)Math.Max(0, Since))
            : await call.Get<ICopiedProofs>().FindAsync(Book, Prefix, After ?? "", Math.Max(0, Since));
}
