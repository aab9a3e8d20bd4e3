using System.Text.RegularExpressions;
using Deque.AxeCore.Commons;
using Growr.Features.Core.Wording;
using Growr.Host.Tests.Support;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>
/// Looks at each page as it is shown, on a phone and on a desk: what axe finds, whether it scrolls sideways, what it
/// weighs, and in Swahili whether a word is not from the files. With SCREENSHOTS it keeps pictures in that
/// folder.
/// </summary>
/// <param name="typed">Names and other texts of the test's people, which no file has.</param>
internal sealed partial class Inspector(string typed)
{
    private readonly List<string> _faults = [];
    private readonly HashSet<string> _seen = [];
    private readonly SortedDictionary<string, (int States, int Findings, long Bytes, double Ms)> _pages = [];

    private readonly HashSet<string> _known =
    [
        .. WordsIn(typed + " KES UTC Growr"), .. WordsTests.In("sw").Texts.Values.SelectMany(WordsIn),
        .. PlainWords.Catalog.In("sw").Texts.Values.SelectMany(WordsIn),
        .. AuditWords.Catalog.In("sw").Texts.Values.SelectMany(WordsIn),
        .. System.Text.Json.JsonSerializer.Deserialize<Dictionary<string, string>>(
            File.ReadAllText(
                Path.Combine(Sources.Root, "src", "Growr.Features", "Core", "Wording", "sw.json")))!.Values.SelectMany(
                WordsIn),
    ];

    public IEnumerable<string> Pages => _pages.Keys;

    public void Listen(IPage page)
    {
        page.PageError += (_, fault) => _faults.Add($"{page.Url}: {fault}");
        page.Console += (_, said) => _faults.AddRange(said.Text.Contains("Content Security Policy") ? [said.Text] : []);
    }

    public async Task LookAsync(IPage page, Words words, string state)
    {
        var route = PortalPages.Find(new Uri(page.Url).AbsolutePath);
        var name = route?.Template ?? "(no page)";
        // Pages with the same elements are one state, whatever their texts.
        if (!_seen.Add(name + await page.EvaluateAsync<string>(Shape)))
            return;
        var (place, findings) = ($"{name} {state}", 0);
        if (words.Language.Code == "sw")
            _faults.AddRange(WordsIn(await page.EvaluateAsync<string>(Translated)).Except(_known)
                .Select(word => $"{place}: \"{word}\" is not in the files of words"));
        var bytes = (await page.EvaluateAsync<int[]>(Loaded)).Sum(size => HeaderBytes + size);
        var answerMs = await page.EvaluateAsync<double>(AnswerTime);
        if (bytes > (name.Split('/') is [_, "my" or "pay" or "wallet" or "" or "borrow", ..] ? 30_000 : 150_000))
            _faults.Add($"{place}: {bytes} bytes");
        await page.EvaluateAsync($"() => {{ {Axe} }}");
        if (await HasBrokenDateAsync(page))
            _faults.Add($"{place}: the date of a payment takes two lines");
        foreach (var width in (int[])[1280, 360])
        {
            await page.SetViewportSizeAsync(width, 740);
            await PictureAsync(page, $"{name[1..]}-{state}-{_seen.Count}-{words.Language.Code}-{width}");
            // At a desk an open menu covers other links on purpose, so it is inspected on the phone.
            await page.EvaluateAsync(
                "folds => document.querySelectorAll(folds).forEach(one => { one.open = one.shut = true })",
                width == 360 ? "details:not([open])" : "details:not([open], .hovers)");
            // Axe takes most of the browser's time, so outside a deep run the widths take turns.
            var isTurn = (_seen.Count % 2 == 0) == (width == 360);
            var found = Depth.Pick(isTurn, isTurn, true) ? await page.EvaluateAsync<string[]>(Findings) : [];
            _faults.AddRange(found.Select(one => $"{place}, {width} px: {one}"));
            findings += found.Length;
            if (await page.EvaluateAsync<bool>("document.documentElement.scrollWidth > innerWidth"))
                _faults.Add($"{place}, {width} px: scrolls sideways");
            await page.EvaluateAsync("document.querySelectorAll('details').forEach(one => { one.open &&= !one.shut })");
        }
        var before = _pages.GetValueOrDefault(name);
        _pages[name] = (before.States + 1, before.Findings + findings, Math.Max(before.Bytes, bytes),
            Math.Max(before.Ms, answerMs));
    }

    /// <summary>Prints a line for each page, and fails if anything was found.</summary>
    public void Report(string title)
    {
        foreach (var (name, one) in _pages)
            TestContext.Current.TestOutputHelper!.WriteLine($"portals: {title} {name,-44} {one.States,2} states, "
                + $"{one.Findings} findings of axe, {one.Bytes / 1000.0,4:0.0} kB, {one.Ms,3:0} ms");
        Assert.True(_faults.Count == 0, string.Join('\n', _faults.Distinct()));
    }

    // The column of a loan's payments is narrowest on a small laptop.
    private static async Task<bool> HasBrokenDateAsync(IPage page)
    {
        var dates = page.Locator(".rows.payments span > a");
        if (await dates.CountAsync() == 0)
            return false;
        await page.SetViewportSizeAsync(1000, 740);
        return await dates.EvaluateAllAsync<bool>(
            "links => links.some(link => link.offsetHeight > 2.8 * parseFloat(getComputedStyle(link).fontSize))");
    }

    public static async Task PictureAsync(IPage page, string name)
    {
        if (Environment.GetEnvironmentVariable("SCREENSHOTS") is { Length: > 0 } folder)
            await page.ScreenshotAsync(
                new() { Path = Path.Combine(folder, $"{NoLetter().Replace(name, "-")}.png"), FullPage = true });
    }

    private static IEnumerable<string> WordsIn(string text) =>
        Word().Matches(text).Select(word => word.Value.ToLowerInvariant());

    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    private const string Findings = """
        async () => {
          const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']
          const { violations, passes } = await axe.run({ runOnly, resultTypes: ['violations'], preload: false })
          if (passes.length < 10) return ['axe has not looked']
          return violations.map(one => `${one.id} at ${one.nodes[0].html}`)
        }
        """;

    private const string Shape = """
        [...new Set([...document.querySelectorAll('main *:not(.done)')].map(one =>
          [one.tagName, one.getAttribute('class'), one.name, one.hidden, one.ariaInvalid].join()))].sort().join()
        """;

    private const int HeaderBytes = 300;

    // What a first visit loads, also if the browser has kept it. Behind a service worker it reports sizes after
    // unpacking, so those answers are packed again.
    private const string Loaded = """
        Promise.all([...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')]
          .filter(one => one.initiatorType !== 'fetch').map(async one => {
            if (!one.encodedBodySize || one.encodedBodySize !== one.decodedBodySize) return one.encodedBodySize
            const answer = one.entryType === 'resource'
              ? await fetch(one.name) : new Response(document.documentElement.outerHTML)
            return (await new Response(answer.body.pipeThrough(new CompressionStream('gzip'))).blob()).size
          }))
        """;

    private const string AnswerTime =
        "performance.getEntriesByType('navigation').map(page => page.responseStart - page.requestStart)[0]";

    private const string Translated = """
        () => {
          const [texts, walker] = [[], document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)]
          while (walker.nextNode()) {
            const within = walker.currentNode.parentElement
            if (within.translate && !within.closest('textarea, noscript')) texts.push(walker.currentNode.data)
          }
          document.querySelectorAll('[aria-label]').forEach(one => texts.push(one.ariaLabel))
          return texts.join(' ')
        }
        """;

    [GeneratedRegex(@"\p{L}{3,}")]
    private static partial Regex Word();

    [GeneratedRegex(@"\W+")]
    private static partial Regex NoLetter();
}
