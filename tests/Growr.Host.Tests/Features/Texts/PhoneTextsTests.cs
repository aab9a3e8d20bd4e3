using System.Text.Json;
using Growr.Features.Texts;
using Growr.Host.Tests.Support;
using Growr.Web.Ussd.Gateways;

namespace Growr.Host.Tests.Features.Texts;

/// <summary>Every screen and message with its longest values. With SCREENSHOTS the lengths are kept in that folder.
/// </summary>
public sealed class PhoneTextsTests
{
    private static readonly Dictionary<string, string> Longest = JsonSerializer.Deserialize<Dictionary<string, string>>(
        File.ReadAllText(Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Features/Texts/longest-values.json")))!;

    private static PhoneTexts English => PhoneTexts.Of("en");

    [Fact]
    public void Every_text_fits_every_gateway_in_every_language()
    {
        var limit = UssdGateways.All.Min(gateway => gateway.LengthMax);
        var rows = English.Templates.Keys.Order(StringComparer.Ordinal)
            .Select(id => (Id: id, Texts: PhoneTexts.All.Select(texts => AtLongest(texts, id)).ToList())).ToList();
        if (Environment.GetEnvironmentVariable("SCREENSHOTS") is { Length: > 0 } folder)
            File.WriteAllLines(Path.Combine(folder, "ussd-lengths.txt"), rows.Select(row =>
                $"{row.Id,-20}{string.Concat(row.Texts.Select(text => $"{text.Length,4}"))}").Prepend(
                $"{"",-20}{string.Concat(PhoneTexts.All.Select(texts => $"{texts.Code,4}"))}"));
        // Only signs of the basic alphabet leave a message of 160 in one part.
        Assert.DoesNotContain(rows.SelectMany(row => row.Texts),
            text => text.Length > limit || Gsm.PartsOf(text.PadRight(160)) > 1);
        TestContext.Current.TestOutputHelper!.WriteLine($"portals: {rows.Count} texts for phones; the longest: "
            + string.Join(
                ", ", PhoneTexts.All.Select((one, at) => $"{one.Code} {rows.Max(row => row.Texts[at].Length)}")));
    }

    [Theory]
    [InlineData("sw")]
    [InlineData("fr")]
    [InlineData("es")]
    public void A_translation_has_the_choices_of_the_English(string code)
    {
        Assert.Equal(Shapes(English), Shapes(PhoneTexts.Of(code)));
        Assert.InRange(English.Templates.Count(one => PhoneTexts.Of(code).Templates[one.Key] == one.Value), 0, 5);

        static IEnumerable<string> Shapes(PhoneTexts texts) =>
            from one in texts.Templates.OrderBy(one => one.Key, StringComparer.Ordinal)
            select $"{one.Key} {string.Concat(one.Value.Split('\n').Select(line =>
                line is [>= '0' and <= '9' and var key, ' ', ..] ? $"{key}" : ""))}";
    }

    [Theory]
    [InlineData("a", 160, 1)]
    [InlineData("é", 161, 2)]
    [InlineData("a", 306, 2)]
    [InlineData("a", 307, 3)]
    [InlineData("€", 80, 1)]
    [InlineData("€", 153, 3)]
    [InlineData("ê", 70, 1)]
    [InlineData("’", 71, 2)]
    [InlineData("ሰ", 135, 3)]
    [InlineData("🐐", 35, 1)]
    [InlineData("🐐", 67, 3)]
    public void Parts_are_counted_as_networks_do(string sign, int count, int parts) =>
        Assert.Equal(parts, Gsm.PartsOf(string.Concat(Enumerable.Repeat(sign, count))));

    [Fact]
    public void Any_name_leaves_a_message_one_part_and_additions_come_only_where_they_fit()
    {
        var sender = new Sender("Société «Mãe» ሰላም\n{1} " + new string('x', 100), IsSandbox: true) { DialCode = "*1#" };
        (string, object?)[] values = [("inst", Longest["inst"]), ("due", Longest["due"]), ("bal", Longest["bal"])];
        var text = English.Message("sms.late", sender, [.. values, ("stop", "STOP")], "add.stop", "add.pay");
        Assert.StartsWith("TEST: Societe", text);
        Assert.EndsWith("Reply STOP to end reminders.", text);
        Assert.Equal(1, Gsm.PartsOf(text));
    }

    private static string AtLongest(PhoneTexts texts, string id) => texts.Say(id,
    [
        ("more", $"{texts.Say("more")}\n"),
        // These holes take another text, which begins with their name.
        .. from hole in (string[])["reason", "unit", "count", "pays"]
           where texts.Templates[id].Contains($"{{{hole}}}")
           select (hole, (object?)texts.Templates.Keys.Where(one => one.StartsWith($"{hole}."))
               .Select(one => AtLongest(texts, one)).MaxBy(one => one.Length)),
        .. Longest.Select(one => (one.Key, (object?)one.Value)),
    ]);
}
