using Growr.Actors.Books;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Swarm;
using Growr.Hypercore.Bee;

namespace Growr.Features.Network.Following;

/// <summary>
/// Compares an investors' book with the public loans whenever the result can change. The public book grows once a day.
/// In between, books that agree can only come apart when a known loan gets another amount, so a repayment costs
/// nothing.
/// </summary>
internal sealed class LoanComparison(FollowedBooks books, FollowedSpace space)
{
    /// <param name="book">As it was just read.</param>
    /// <param name="published">The lender's public loans.</param>
    /// <param name="follow">Reads the investors' book again.</param>
    /// <param name="stop">Ends the visit.</param>
    public async Task RunAsync(
        FollowedBookRow book, IVisitedBook published, Func<Task<FollowedBookRow?>> follow, CancellationToken stop)
    {
        var length = published.Core.Head.LengthBlocks;
        var totals = await books.TotalsAsync(book);
        if (book.Compared == Compared(book.Differs)) return;
        var differs = await DiffersAsync();
        // Before anybody is warned, our loans are made newer than the public ones. If they grow, it is done again.
        if (differs && (await follow())?.LengthBlocks > book.LengthBlocks)
            differs = await DiffersAsync();
        await books.ChangeAsync(book, row =>
        {
            row.Compared = Compared(differs);
            row.Differs = differs;
        });

        // Any new row may end a difference.
        string Compared(bool hasDifference) =>
            $"{published.Core.Key} {length} {(hasDifference ? book.LengthBlocks : totals.AmountsSinceBlocks)}";

        // Public rows that cannot be read must not be a way around the comparison.
        async Task<bool> DiffersAsync()
        {
            var project = new ProjectKey(book.ProjectKey);
            try
            {
                return !await published.CopyRowsAsync(BookKeys.Loan(project, ""), length, space.BytesMax, stop)
                    || await FollowedRows.DifferAsync(books.AllLoansAsync(book), published.Core, length, project);
            }
            catch (BeeCorruptException) { return true; }
        }
    }
}
