using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Wording;
using Growr.Features.Texts;

namespace Growr.Host.Tests.Features.Core.Wording;

public sealed class CatalogTests
{
    [Fact]
    public void Every_catalog_has_every_text_in_every_language_with_the_same_placeholders()
    {
        Catalog[] byEnglish = [Translation.Catalog, Words.Catalog];
        foreach (var catalog in (Catalog[])[.. byEnglish, Words.Formats, PhoneTexts.Catalog, Letter.Catalog])
        {
            Assert.Equal(Codes(Translation.Catalog).Order(), Codes(catalog).Order());
            var keys = catalog.Languages.SelectMany(language => language.Texts.Keys).Distinct().ToList();
            Assert.NotEmpty(keys);
            var wrong =
                from key in keys
                let english = byEnglish.Contains(catalog) ? key : catalog.Languages[0].Find(key)
                from language in catalog.Languages
                let text = language.Texts.GetValueOrDefault(key) ?? (language.Code == "en" ? english : null)
                where text is null || !Holes(text).SequenceEqual(Holes(english ?? text))
                select $"{language.Code}: {key}";
            Assert.False(wrong.Any(), $"Missing, or with other placeholders:\n{string.Join('\n', wrong)}");
        }
    }

    [Fact]
    public void Menus_keep_their_order_and_other_languages_follow_from_their_files()
    {
        Assert.Equal(["en", "fr", "sw", "es"], Words.All.Take(4).Select(words => words.Language.Code));
        Assert.Equal(["en", "sw", "fr", "es"], PhoneTexts.All.Take(4).Select(texts => texts.Code));
        var catalog = new Catalog(typeof(Letter).Assembly, "letters/", "xx", "sw");
        Assert.Equal(["en", "sw", .. Codes(Letter.Catalog).Except(["en", "sw"]).Order()], Codes(catalog));
    }

    [Theory]
    [InlineData("FR-ci", "fr")]
    [InlineData("sw_KE", "sw")]
    [InlineData("xx", "en")]
    [InlineData("", "en")]
    [InlineData(null, "en")]
    public void A_locale_gets_its_language_or_English(string? locale, string code) =>
        Assert.Equal(code, Letter.Catalog.In(locale).Code);

    [Fact]
    public void A_missing_text_is_said_in_English_and_values_are_not_filled_in_again()
    {
        var empty = new Catalog.Language("xx", () => null, Words.Formats.In("en"));
        Assert.Equal("{number}\u00a05", empty.Say("amount", ("currency", "{number}"), ("number", "5")));
        Assert.Equal("{1} of {name}", empty.Translate("{0} of {name}", _ => "{1}"));
        Assert.Throws<InvalidOperationException>(() => empty.Say("unknown"));
    }

    private static IEnumerable<string> Codes(Catalog catalog) => catalog.Languages.Select(language => language.Code);

    private static IEnumerable<string> Holes(string text) =>
        Catalog.Hole().Matches(text).Select(hole => hole.Value).Order(StringComparer.Ordinal);
}
