using System.Text.Json;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.OpenId;

namespace Growr.Actors.Tests.Identity.Eligibility;

/// <summary>What check 16 makes of two accounts. A key's text stands in for its hash.</summary>
public sealed class IdentityMarksTests
{
    private const string Born = "1990-04-02";

    private static readonly string[] Amina = Marks("Amina", "Ng'ang'a", Born, "NATIONAL_ID", "123");

    [Theory]
    [InlineData("Amina", "Otieno", Born, "NATIONAL_ID", "123", "same")]
    [InlineData("Amina", "Ng'ang'a", Born, null, null, "namesake")]
    [InlineData("Amina", "Ng'ang'a", Born, "PASSPORT", "A77", "namesake")]
    [InlineData("Amina", "Ng'ang'a", Born, "NATIONAL_ID", "124", "namesake")]
    [InlineData("NGANGA", " amína ", Born, null, null, "namesake")]
    [InlineData("Amina", "Otieno", Born, "VOTER_CARD", "123", "namesake")]
    [InlineData("Amina Wanjiru", "Ng'ang'a", Born, null, null, "namesake")]
    [InlineData("Amina Wanjiru", "Ng'ang'a", "1990-04-03", null, null, "other")]
    [InlineData("Amina", "Ng'ang'a", "1990-04-03", null, null, "other")]
    [InlineData("Amina", "Otieno", Born, null, null, "other")]
    public void Only_the_same_document_is_the_same_person(
        string given, string family, string born, string? type, string? number, string expected)
    {
        var other = Marks(given, family, born, type, number);
        Assert.Equal((expected, expected), (Compare(Amina, other), Compare(other, Amina)));
    }

    [Fact]
    public void Twins_who_share_two_of_three_names_are_not_namesakes()
    {
        var one = Marks("Amina Wanjiru", "Otieno", Born, null, null);
        Assert.Equal("other", Compare(one, Marks("Grace Wanjiru", "Otieno", Born, null, null)));
    }

    [Fact]
    public void A_name_that_an_earlier_release_has_noted_is_a_namesake_also_if_both_have_it()
    {
        var earlier = $"name\0AMINA\0NG'ANG'A\0{Born}";
        Assert.Equal("namesake", Compare(Amina, [earlier]));
        Assert.Equal("namesake", Compare([.. Amina, earlier], [earlier]));
    }

    [Fact]
    public void A_borrower_without_a_credential_is_found_by_the_name_of_the_account()
    {
        Assert.Equal("namesake", Compare(Amina, [MarkOf(KycIdentity.OfAccount("Nganga Amina"))]));
        Assert.Equal("other", Compare(Amina, [MarkOf(KycIdentity.OfAccount("Amina Otieno"))]));
    }

    [Fact]
    public void Only_a_name_with_a_birth_date_identifies()
    {
        Assert.True(new IdentityMarks(Amina).AreIdentifying);
        Assert.False(new IdentityMarks(Marks(null, null, Born, "NATIONAL_ID", "123")).AreIdentifying);
        Assert.False(new IdentityMarks([MarkOf(KycIdentity.OfAccount("Amina Otieno"))]).AreIdentifying);
    }

    [Fact]
    public void A_verifier_elsewhere_gets_no_name_that_it_did_not_ask_for()
    {
        Assert.True(DcqlQuery.TryRead(JsonElement.Parse("""
            {"credentials":[{"id":"kyc","format":"dc+sd-jwt","meta":{"vct_values":["urn:growr:credential:kyc:1"]},
              "claims":[{"path":["aml_clear"]}]}]}
            """), out var criteria));
        Assert.Equal(["aml_clear"], RequestedClaims.Of(criteria, criteria.Credentials[0]).Select(path => $"{path}"));
    }

    private static string Compare(string[] applicant, string[] other) =>
        new IdentityMarks(applicant).OfSamePerson.Intersect(other).Any() ? "same"
        : new IdentityMarks(applicant).OfNamesakes.Intersect(other).Any() ? "namesake"
        : "other";

    private static string[] Marks(string? given, string? family, string born, string? type, string? number)
    {
        var claims = new
        {
            given_name = given,
            family_name = family,
            birthdate = born,
            national_id_type = type,
            national_id_digest = number,
        };
        return [.. KycIdentity.Of(JsonSerializer.SerializeToElement(claims)).Select(MarkOf)];
    }

    private static string MarkOf(IdentityKey key) => IdentityMarks.Of(key.Kind, key.Text);
}
