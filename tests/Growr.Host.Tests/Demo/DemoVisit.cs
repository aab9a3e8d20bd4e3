using System.Net;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Demo;

/// <summary>Walks through a served demo as each of its people, and notes what would put a newcomer off.</summary>
internal static partial class DemoVisit
{
    /// <summary>The faults that all people of one node find.</summary>
    /// <param name="node">Its pages.</param>
    /// <param name="meant">Parts of the warnings that the story is about.</param>
    public static async Task<List<string>> FaultsAsync(Uri node, params string[] meant)
    {
        var faults = new List<string>();
        var people = Person().Matches((await new PageClient(node).GetAsync("sign-in")).Html);
        Assert.NotEmpty(people);
        // This is true of a demo, and only the settings say it.
        meant = [.. meant, "sends no receipts by text message"];
        await WalkAsync(new PageClient(node), faults, meant);
        foreach (var person in people.Select(match => match.Groups[1].Value))
        {
            var visitor = new PageClient(node);
            await visitor.PostAsync("sign-in", person);
            // A browser drops this cookie after a quarter of an hour.
            visitor.Cookies.Remove("__Host-growr");
            var renewal = await visitor.GetAsync((await visitor.GetAsync("me")).Location!);
            if (renewal.Location != "/me")
                faults.Add($"{person} is signed out: {renewal.Location}");
            await WalkAsync(visitor, faults, meant);
        }
        return [.. faults.Distinct()];
    }

    /// <summary>The admin's vote is the last that the guaranteed loan needs.</summary>
    public static async Task CastLastVoteAsync(PageClient admin)
    {
        const string Place = "office/committee";
        var meeting = await admin.GetAsync(Place);
        Assert.All(["Elijah Koech", "David Ouko"], meeting.Says);
        var loan = Regex.Match(meeting.Html, "office/loans/([^\"]+)\"[^>]*>Elijah").Groups[1].Value;
        await admin.DoAsync(Place, $"approve:{loan}");
        Assert.DoesNotContain($"approve:{loan}", (await admin.GetAsync(Place)).Html);
    }

    /// <summary>Follows the first links to each kind of page.</summary>
    private static async Task WalkAsync(PageClient visitor, List<string> faults, string[] meant)
    {
        var waiting = new Queue<string>([""]);
        var known = new Dictionary<string, string>();
        while (waiting.TryDequeue(out var place))
        {
            var page = await visitor.GetAsync(place);
            if (page.Status >= 400)
                faults.Add($"{place} is a dead end: {page.Status}");
            if (!page.Html.StartsWith("<!DOCTYPE", StringComparison.Ordinal) && page.Location is null)
                continue;
            faults.AddRange(Warning().Matches(page.Html).Select(one => new PageClient.Shown(0, null, one.Value).Text)
                .Where(text => !Array.Exists(meant, text.Contains)).Select(text => $"{place} warns: {text.Trim()}"));
            faults.AddRange(Debt().Matches(page.Text).Select(one => $"{place} is negative: {one.Value}"));
            foreach (var link in Link().Matches(page.Html).Select(one => WebUtility.HtmlDecode(one.Groups[1].Value))
                .Append(page.Location?.TrimStart('/')).OfType<string>().Where(link => !Aside().IsMatch(link)))
            {
                if (PortalPages.Find($"/{link.Split('?')[0].TrimStart('.', '/')}")?.Template is not { } template)
                    faults.Add($"{place} links to {link}, which is no page");
                else if (known.Values.Count(template.Equals) < LinksOfKind && known.TryAdd(link, template))
                    waiting.Enqueue(link.TrimStart('.'));
            }
        }
    }

    private const int LinksOfKind = 2;

    // Another language, and the way on which a guest is sent to sign in.
    [GeneratedRegex(@"lang=|^session\?")]
    private static partial Regex Aside();

    [GeneratedRegex("data-name=\"(as:[^\"]+)\"")]
    private static partial Regex Person();

    [GeneratedRegex("<a [^>]*href=\"(?![a-z]+:)([^\"#]+)\"")]
    private static partial Regex Link();

    [GeneratedRegex("(?s)<(p|div) class=\"notice (warning|problem)(?![^>]* hidden)[^>]*>.*?</\\1>")]
    private static partial Regex Warning();

    [GeneratedRegex(@"(Bank|Cash|office|holds)\s*(KES\s*)?-\d[\d,.]*|An entry may be missing")]
    private static partial Regex Debt();
}
