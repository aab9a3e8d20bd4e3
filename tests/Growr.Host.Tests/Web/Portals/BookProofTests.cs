using System.Text;
using Growr.Features.Impact;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The browser's reader, on books that are larger and stranger than the demo's.</summary>
[Collection(typeof(InBrowser))]
public sealed class BookProofTests(Chromium chromium)
{
    private const string Read = """
        async ([key, answers, earlier]) => {
          crypto.subtle.importKey = undefined // Chrome before 137 cannot import a key of Ed25519.
          const { provenRows, checkGrown } = await import('/proof.js')
          let rows = []
          for (const answer of answers)
            rows = rows.concat(await provenRows(key, JSON.parse(answer), 'agg/', rows.at(-1)?.key ?? ''))
          try { checkGrown(JSON.parse(earlier), JSON.parse(answers[0])) } catch { return ['rewritten'] }
          return rows.map(row => row.key)
        }
        """;

    [Theory]
    [InlineData(1_100, false)]
    [InlineData(3, false)]
    [InlineData(40, true)]
    public async Task All_rows_are_proven_page_by_page_and_a_rewritten_past_is_not(int count, bool isRewritten)
    {
        using var keys = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var rows = Enumerable.Range(0, count).Select(i => $"agg/{i * 7919 % 10_007:D5}").ToList();
        string[] first = ["a/before", "m/book", rows[0]];
        var earlier = Write(keys, isRewritten ? ["a/other", .. first[1..]] : first);
        var book = Write(keys, first, [.. rows.Skip(1), "l/behind"]);
        rows.Sort(StringComparer.Ordinal);
        var answers = Enumerable.Range(0, count / BookProof.RowsMax + 1).Select(page =>
            JsonOf(book, page == 0 ? null : rows[page * BookProof.RowsMax - 1], earlier.Head.LengthBlocks));
        await using var node = await PortalNode.StartAsync();
        await using var visitor = await Visitor.ComeAsync(chromium, node, "en", null, hasScripts: true);
        var read = await visitor.Page.EvaluateAsync<string[]>(
            Read, new object[] { book.Key.ToId(), answers.ToArray(), JsonOf(earlier, null, 0) });
        Assert.Equal(isRewritten ? ["rewritten"] : rows, read);
    }

    private static string JsonOf(ICoreReader book, string? after, ulong since) =>
        Encoding.UTF8.GetString(Download.Json("rows", BookProof.Of(book, "agg/", after, since)).Content);

    private static ICoreStore Write(KeyPair keys, params string[][] batches)
    {
        var manifest = Manifest.ForWriter(keys.PublicKey);
        var core = new MemoryCoreStorage().Open(manifest.DeriveKey());
        var writer = new BeeWriter(new CoreBeeBlocks(core));
        foreach (var rows in batches)
        {
            var batch = writer.BeginBatch();
            foreach (var row in rows)
                batch.Put(Encoding.UTF8.GetBytes(row), "{}"u8.ToArray());
            batch.Flush();
            core.Commit(Feed.PlanAppend(core, manifest, keys, writer.PendingBlocks));
            writer.MarkAppended();
        }
        return core;
    }
}
