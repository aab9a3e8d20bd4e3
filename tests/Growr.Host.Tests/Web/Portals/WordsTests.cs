using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Core.Wording;

namespace Growr.Host.Tests.Web.Portals;

public sealed class WordsTests
{
    [Theory]
    [InlineData("fr")]
    [InlineData("sw")]
    [InlineData("es")]
    public void A_language_has_every_text_of_the_pages_and_no_other(string code)
    {
        var texts = In(code).Texts;
        Assert.True(PortalTexts.All.All(texts.ContainsKey),
            $"Words/{code}.json lacks:\n{string.Join('\n', PortalTexts.All.Except(texts.Keys))}");
        Assert.Empty(texts.Keys.Except(PortalTexts.All));
    }

    [Fact]
    public void English_renames_only_what_the_pages_show() => Assert.Empty(In("en").Texts.Keys.Except(PortalTexts.All));

    // Without an entry, English shows the bare name of the code.
    [Fact]
    public void English_explains_each_doubt_about_money() => Assert.Empty(
        Enum.GetNames<ArrivalDoubt>().Concat(Enum.GetNames<PayoutDoubt>()).Select(Words.KeyOf)
            .Except(In("en").Texts.Keys));

    [Fact]
    public void English_says_as_much_as_the_other_languages() => Assert.Empty(
        from key in PortalTexts.All
        let english = In("en").Texts.GetValueOrDefault(key, key)
        // A translation may repeat a provider's own name for a setting.
        where Words.All.Except([In("en")]).All(other =>
            other.Texts[key].Replace($"({key})", "", StringComparison.Ordinal).Length > 2 * english.Length + 10)
        select key);

    [Fact]
    public void English_labels_use_the_words_that_a_manager_knows() => Assert.All(PortalTexts.All, key =>
        Assert.DoesNotMatch("(?i)share at risk|^(fewest|most) payments|^waits for you$|capital has arrived$",
            In("en").Texts.GetValueOrDefault(key, key)));

    [Theory]
    [InlineData("en", "KES 1,234,567.50|5 Aug 2026|12.5 %|0 loans|1 loan|2 loans|Kenya")]
    [InlineData("fr", "1 234 567,50 KES|5 août 2026|12,5 %|0 prêt|1 prêt|2 prêts|Kenya")]
    [InlineData("sw", "KES 1,234,567.50|5 Ago 2026|12.5 %|mikopo 0|mkopo 1|mikopo 2|Kenya")]
    [InlineData("es", "1.234.567,50 KES|5 ago 2026|12,5 %|0 préstamos|1 préstamo|2 préstamos|Kenia")]
    public void Amounts_days_plurals_and_countries_are_written_as_the_language_does(string code, string expected)
    {
        var words = In(code);
        string[] written =
        [
            words.Of(Money.Parse("1234567.50", Currency.Parse("KES"))), words.Of(new DateOnly(2026, 8, 5)),
            words.Of(RateE4.Parse("12.5")),
                .. Enumerable.Range(0, 3).Select(n => words.Count(n, "{0} loan", "{0} loans")),
            words.Country("KE"),
        ];
        Assert.Equal(expected, string.Join('|', written).Replace('\u00a0', ' '));
    }

    [Fact]
    public void The_pages_use_the_words_of_the_glossary() => Assert.All(PortalTexts.All, text =>
        Assert.DoesNotMatch(@"(?i)\b(booked|due days?|alarms?|to recover|owed to us)\b", text));

    [Fact]
    public void Swahili_tells_the_signature_from_the_payout_and_a_code_from_a_PIN()
    {
        var texts = In("sw").Texts;
        Assert.Contains("saini", texts["Waits for the signature"]);
        Assert.DoesNotContain("saini", texts["Waits for the payout"]);
        Assert.All(texts.Values, text => Assert.DoesNotMatch("(?i)namba(ri)? ya siri", text));
    }

    [Fact]
    public void An_unknown_country_keeps_its_code() => Assert.Equal("QQ", In("sw").Country("QQ"));

    internal static Words In(string code) => Words.Of(Translation.Find(code)!);
}
