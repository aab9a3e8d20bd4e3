using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Books;

namespace Growr.Actors.Tests.Books;

/// <summary>
/// The rows of all books for some long histories. If the hash changes although the events are the same, every book
/// that is written again would fork. Without the share at risk, the events and the hash are those of release 1.2.0.
/// </summary>
public sealed class PinnedBookTests
{
    [Theory, Slow]
    [InlineData(false, 8, "cb501560931f943a1c0085f4e1b4c082")]
    [InlineData(true, 3, "697890c2e19603bee708015074037c85")]
    public void The_same_histories_give_the_same_rows(bool withRisk, int histories, string pinned)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var (random, hasRisk) = (new Random(1), false);
        for (var i = 0; i < histories; i++)
        {
            var coop = History.Of(
                Enumerable.Range(0, 90).Select(_ => (random.Next(19), random.Next(1_000), random.Next(1_000))),
                awaitsUpgrade: !withRisk);
            coop.Publish(isPublic: true);
            foreach (var loan in coop.Loans) coop.RepayMobile(loan, Coop.Shillings(900_00));
            (coop.Ledger.WithBands, coop.Ledger.WithRisk) = (true, withRisk);
            coop.Ledger.EndDays(33);
            foreach (var row in AllBooks.Kinds.SelectMany(kind => coop.Ledger.Rows(kind.Name, kind.IsPublic)))
            {
                hash.AppendData(Encoding.UTF8.GetBytes(row.Key));
                if (row.Value is { } value) hash.AppendData(CanonicalJson.Bytes(value));
                hasRisk |= row.Value?.ToJsonString().Contains("\"atRisk", StringComparison.Ordinal) == true;
            }
        }
        Assert.Equal(withRisk, hasRisk);
        Assert.Equal(pinned, Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16));
    }
}
