using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Books;

namespace Growr.Actors.Tests.Books;

/// <summary>
/// The rows of all books for some long histories. If the hash changes although the events are the same, every book
/// that is written again would fork.
/// </summary>
public sealed class PinnedBookTests
{
    [Fact, Slow]
    public void The_same_histories_give_the_same_rows()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var random = new Random(1);
        for (var i = 0; i < 8; i++)
        {
            var coop = History.Of(
                Enumerable.Range(0, 90).Select(_ => (random.Next(19), random.Next(1_000), random.Next(1_000))));
            coop.Publish(isPublic: true);
            foreach (var loan in coop.Loans) coop.RepayMobile(loan, Coop.Shillings(900_00));
            coop.Ledger.WithBands = true;
            coop.Ledger.EndDays(33);
            foreach (var row in AllBooks.Kinds.SelectMany(kind => coop.Ledger.Rows(kind.Name, kind.IsPublic)))
            {
                hash.AppendData(Encoding.UTF8.GetBytes(row.Key));
                if (row.Value is { } value) hash.AppendData(CanonicalJson.Bytes(value));
            }
        }
        Assert.Equal("bdf712245c7dafdf9a5ff06e37921ca4", Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16));
    }
}
