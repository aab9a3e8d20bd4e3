using System.Text;
using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Actors.Marketplace.Following;

/// <summary>Reads our copies of a lender's books about one project. Nothing in them is believed unchecked.</summary>
public static class FollowedRows
{
    public const int RunningLoansMax = 50_000;

    /// <summary>The loans that changed between two lengths of an investors' book, as they are at the later.</summary>
    /// <returns>Null if it is another book, has a malformed row, or takes a loan out.</returns>
    /// <exception cref="BeeCorruptException">The blocks are not those of a book.</exception>
    public static IReadOnlyCollection<FollowedLoan>? Changes(
        ICoreReader copy, ProjectKey project, ulong fromBlocks, ulong toBlocks)
    {
        var (loans, isNamed) = (new Dictionary<string, FollowedLoan>(), fromBlocks > 0);
        // The history has everything that was signed, also what the writer's tree no longer leads to.
        foreach (var (kind, entry) in TreeOf(copy, toBlocks).History(new BeeHistoryRange { From = fromBlocks }))
        {
            if (kind != BeeChangeKind.Put || ValueOf(entry) is not { } row) return null;
            var key = KeyOf(entry);
            if (!isNamed && (key != BookKeys.About || row.Text("book") != InvestorsBook.NameOf(project))) return null;
            isNamed = true;
            if (!key.StartsWith(BookKeys.AllLoans, StringComparison.Ordinal)) continue;
            if (FollowedLoan.Of(row) is not { } loan || key != BookKeys.AllLoans + loan.LoanRef) return null;
            loans[loan.LoanRef] = loan;
        }
        return isNamed ? loans.Values : null;
    }

    /// <summary>
    /// Whether a public loan of the project is missing among the investors' loans, or has another rounded amount.
    /// Public rows are days late, so nothing is compared that changes, and a loan that is not public yet is no fault.
    /// </summary>
    /// <exception cref="BeeCorruptException">The blocks are not those of a book.</exception>
    public static async Task<bool> DifferAsync(
        IAsyncEnumerable<FollowedLoan> loans, ICoreReader publicBook, ulong lengthBlocks, ProjectKey project)
    {
        var prefix = BookKeys.Loan(project, "");
        var rounded =
            await loans.ToDictionaryAsync(loan => prefix + loan.LoanRef, loan => Coarse.Amount(loan.ContractAmount));
        // Each is found once, so a tree that repeats its rows without end is not followed.
        return TreeOf(publicBook, lengthBlocks).Range(BookReader.Below(prefix)).Any(entry =>
            !rounded.Remove(KeyOf(entry), out var amount)
            || ValueOf(entry) is not { } row || FollowedLoan.AmountIn(row, "contractAmount") != amount);
    }

    private static BeeTree TreeOf(ICoreReader copy, ulong lengthBlocks) =>
        BeeTree.At(new CoreBeeBlocks(copy), lengthBlocks);

    private static string KeyOf(BeeEntry entry) => Encoding.UTF8.GetString(entry.Key.Span);

    private static JsonElement? ValueOf(BeeEntry entry) =>
        StrictJson.TryParse(entry.Value.Span, RowBytesMax, out var row) ? row : null;

    private const int RowBytesMax = 64 * 1024;
}
