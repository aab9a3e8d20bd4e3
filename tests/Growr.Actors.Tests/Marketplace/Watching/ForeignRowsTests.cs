using System.Text;
using System.Text.Json.Nodes;
using CsCheck;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tests.Books;
using Growr.Hypercore.Bee;
using static Growr.Actors.Tests.Marketplace.Witnessing.SampleBooks;

namespace Growr.Actors.Tests.Marketplace.Watching;

public sealed class ForeignRowsTests
{
    private static readonly Dictionary<string, string> Real = RowsOfALender();

    [Fact]
    public void What_a_node_publishes_is_read()
    {
        var record = ForeignRows.Read(Real, Now)!;
        Assert.True(record.Projects[Coop.Public].TakesCapital);
        Assert.Equal([1, 2], Assert.Single(record.Figures).Months.Select(one => one.Month.Month));
    }

    [Theory]
    [InlineData("p/", "key", "\"other\"")]
    [InlineData("p/", "name", "7")]
    [InlineData("p/", "name", "\"<img src=x>\"")]
    [InlineData("p/", "funding", "[null]")]
    [InlineData("p/", "currency", "\"GOLD\"")]
    [InlineData("agg/", "projectKey", "\"other\"")]
    [InlineData("agg/", "month", "\"2026-07\"")]
    [InlineData("agg/", "currency", "\"USD\"")]
    [InlineData("agg/", "loans", "-1")]
    [InlineData("agg/", "loans", "null")]
    [InlineData("agg/", "onTimePercent", "101")]
    [InlineData("agg/", "repaid", "\"-1.00\"")]
    [InlineData("agg/", "disbursed", "\"92233720368547758.07\"")]
    [InlineData("agg/", "par30Band", """{"from":50,"to":10}""")]
    public void One_malformed_field_refuses_all_rows(string prefix, string field, string json) =>
        Assert.Null(ForeignRows.Read(Changed(prefix, row => row[field] = JsonNode.Parse(json)), Now));

    [Fact]
    public void A_month_of_the_future_is_refused() => Assert.Null(ForeignRows.Read(Real, Now.AddMonths(-13)));

    [Theory]
    [InlineData(100_000, 0, true)]
    [InlineData(100_001, 0, false)]
    [InlineData(1, 65_536, true)]
    [InlineData(1, 65_537, false)]
    [InlineData(1_024, 65_536, false)]
    public void Rows_are_limited_in_number_and_size(int count, int bytes, bool isRead)
    {
        var rows = Enumerable.Range(0, count)
            .ToDictionary(key => $"p/{key}", key => $$"""{"key":"{{key}}","status":"WITHDRAWN"}""".PadRight(bytes));
        Assert.Equal(isRead, ForeignRows.Read(rows, Now) is not null);
    }

    [Fact]
    public void Only_a_month_that_changes_or_vanishes_is_restated()
    {
        var fewer = Real.SkipLast(1).ToDictionary();
        Assert.True(ForeignRows.Restates(Real, fewer));
        Assert.True(ForeignRows.Restates(Real, Changed("agg/", row => row["loans"] = 7)));
        Assert.False(ForeignRows.Restates(fewer, Changed("p/", row => row["name"] = "Hens")));
    }

    [Fact, Slow]
    public void Any_value_at_any_place_is_refused_or_can_be_used()
    {
        var lender = Listing(Lender, Writer);
        string[] values =
        [
            "null", "[]", "[[]]", "{}", "true", "0", "-1", "2147483647", "1e400", "0.5", "\"\"", "\"0\"",
            "\"9999-12\"", "\"9999999999999999999999999999\"", "\"\\u0000\"",
        ];
        Gen.Select(Gen.Bool, Gen.Int[0, 9_999], Gen.Int[0, values.Length - 1]).ForAll((isMonth, place, value) =>
        {
            var rows = Changed(isMonth ? "agg/" : "p/", row =>
                Within(row).ElementAt(place % Within(row).Count()).ReplaceWith(JsonNode.Parse(values[value])));
            if (ForeignRows.Read(rows, Now) is { } record)
                Assert.InRange(Reputation.Of(new(lender, record), [], Now).Quality ?? 0, 0, 100);
        }, count: 2_000);

        static IEnumerable<JsonNode> Within(JsonNode node) =>
            ((node as JsonObject)?.Select(field => field.Value) ?? node as JsonArray ?? []).OfType<JsonNode>()
            .SelectMany(inner => Within(inner).Append(inner));
    }

    [Fact]
    public void A_damaged_tree_is_refused_or_gives_only_rows_below_the_prefix()
    {
        var writer = new BeeWriter(new Blocks([]));
        var batch = writer.BeginBatch();
        for (var key = 0; key < 40; key++)
            batch.Put(Encoding.UTF8.GetBytes($"{"apz"[key % 3]}/{key}"), "{}"u8.ToArray());
        batch.Flush();
        Gen.Select(Gen.Int[30, 40], Gen.Int[0, 999], Gen.Byte[0, 127]).ForAll((block, place, value) =>
        {
            var blocks = writer.PendingBlocks.Select(one => one.ToArray()).ToArray();
            blocks[block][place % blocks[block].Length] = value;
            Assert.All(ForeignRows.Below("p/", new Blocks(blocks), 41) ?? [], row => Assert.StartsWith("p/", row.Key));
        }, count: 2_000);
    }

    private static Dictionary<string, string> Changed(string prefix, Action<JsonNode> change)
    {
        var key = Real.Keys.Last(one => one.StartsWith(prefix, StringComparison.Ordinal));
        var row = JsonNode.Parse(Real[key])!;
        change(row);
        return new(Real) { [key] = row.ToJsonString() };
    }

    private static Dictionary<string, string> RowsOfALender()
    {
        var coop = new Coop { Ledger = { WithBands = true } };
        var loans = Enumerable.Range(0, 6).Select(person => coop.Lend(person, Coop.Shillings(10_000_00))).ToList();
        coop.Ledger.GoTo(2026, 2, 5);
        coop.RepayCash(loans[0], Coop.Shillings(1_000_00));
        coop.Ledger.GoTo(2026, 3, 3);
        return coop.Ledger.Book("projects", isPublic: true).Concat(coop.Ledger.Book("loans", isPublic: true))
            .Where(row => row.Key.Split('/')[0] is "p" or "agg")
            .ToDictionary(row => row.Key, row => row.Value.ToJsonString());
    }

    private sealed class Blocks(byte[][] all) : IBeeBlocks
    {
        public ulong LengthBlocks => (ulong)all.Length;

        public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block)
        {
            block = all.ElementAtOrDefault((int)index);
            return index < LengthBlocks;
        }
    }
}
