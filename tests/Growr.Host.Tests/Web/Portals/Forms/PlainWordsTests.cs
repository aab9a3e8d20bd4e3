using System.Text.RegularExpressions;
using Growr.Features.Core.Wording;
using Growr.Host.Tests.Features.Core.Wording;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>Goes through all messages of the node, as a page would show them.</summary>
public sealed partial class PlainWordsTests
{
    // Files whose messages never reach a page.
    private static readonly string[] ForPrograms =
    [
        "Growr.Web/Api/", "Growr.Web/Http/SessionEndpoint", "Core/KeyGrant",
        "Endpoints/AttachmentEndpoint",
        // Wallets that call the node.
        "OpenId/CredentialRequest", "OpenId/WalletAnswer", "OpenId/OfferBook",
        // A file that the node reads when it starts.
        "Social/SocialProvider",
        // The fields of an import, which its page fills in itself.
        "Imports/ImportForm",
        // Criteria in JSON, which no page takes.
        "Projects/CriteriaReader", "Eligibility/CriteriaProblems",
    ];

    private static IReadOnlyDictionary<string, string> Known => Translation.Catalog.In("fr").Texts;

    [Fact]
    public void No_message_names_anything_of_the_API_on_a_page()
    {
        var messages = SourceMessages.All
            .Where(one => Known.ContainsKey(one.Template) && !ForPrograms.Any(one.File.Contains)).ToList();
        var wrong = (
            from message in messages
            let english = Translation.Catalog.In("en").Translate(message.Template, at => SampleOf(message.Holes[at]))
            from words in Words.All
            let said = words.Say(english)
            where Jargon.In(said).Any() || (words != Words.All[0] && said == Words.All[0].Say(english)
                && words.Language.Say(english) != english)
            select (message.Template, Line: $"{message.File}: {said}")).DistinctBy(one => one.Template).ToList();
        Assert.True(messages.Count > 900, "The sources were not found.");
        Assert.True(wrong is [], $"Reword in Wording/Plain:\n{string.Join('\n', wrong.Select(one => one.Line))}");
    }

    [Fact]
    public void A_stored_message_of_an_earlier_release_keeps_its_plain_wording() => Assert.All(Words.All, words =>
        Assert.DoesNotContain("p-17", words.Say("Payment p-17 has failed or was taken back. Make a new payment.")));

    [Fact]
    public void Each_plain_wording_is_used_in_every_language_and_needs_no_value_that_its_message_lacks()
    {
        foreach (var words in Words.All)
        {
            var plain = PlainWords.Catalog.Find(words.Language.Code)!;
            Assert.Equal(PlainWords.Catalog.In("en").Texts.Keys.Order(), plain.Texts.Keys.Order());
            Assert.Empty(plain.Texts.Keys.Except(Known.Keys));
            Assert.All(plain.Texts.Keys, english => Assert.Equal(plain.Translate(english, ValueOf),
                words.Say(Translation.Catalog.In("en").Translate(english, ValueOf)), ignoreCase: true));
        }

        static string ValueOf(int hole) => $"<{hole}>";
    }

    [Fact]
    public void No_page_says_a_message_in_the_words_of_the_API() => Assert.Empty(
        from file in PageSources.Files
        where string.Concat(file).Contains("Language.Say(", StringComparison.Ordinal)
        select file.Key);

    [Theory]
    [InlineData("en", "0.00 KES cannot be deposited. Give an amount above zero.",
        "KES 0.00 cannot be deposited. Give an amount above zero.")]
    [InlineData("en", "loanMaxAmount: 900.00 KES must not be below loanMinAmount, 5000.00 KES.",
        "KES 900.00 is less than the smallest amount, KES 5,000.00.")]
    [InlineData("fr", "offer.loanMaxAmount: 900.00 KES must not be below loanMinAmount, 5000.00 KES.",
        "900,00 KES est inférieur au montant minimal, 5 000,00 KES.")]
    [InlineData("sw", "endDate: 2026-08-05 has passed. Give 2026-12-01 or a later day.",
        "5 Ago 2026 imepita. Weka 1 Des 2026 au siku ya baadaye.")]
    [InlineData("en", "A loan that is WRITTEN_OFF cannot be signed.", "A loan that is “Written off” cannot be signed.")]
    [InlineData("en", "LIMIT_EXCEEDED: the borrower has a defaulted loan.", "The borrower has a defaulted loan.")]
    [InlineData("en", "\"5 KES\" is not a date. Write it like 2026-01-31.", null)]
    [InlineData("fr", "Come back on 2026-01-31, AMINA.", null)]
    public void Values_are_written_as_the_page_does_and_examples_and_typed_texts_stay(
        string language, string message, string? expected) =>
        Assert.Equal(expected ?? message, WordsTests.In(language).Say(message).Replace('\u00a0', ' '));

    private static string SampleOf(string code) =>
        Key().IsMatch(code) ? "0198c0de-7a11-4000-8000-000000000001" : Field().IsMatch(code) ? "someField" : "7";

    [GeneratedRegex(@"(Key|Id|\bkey|\bid|^payment)(\.Value)?$")]
    private static partial Regex Key();

    [GeneratedRegex(@"^(FieldOf\(|nameof\(|(name|field)$)")]
    private static partial Regex Field();
}
