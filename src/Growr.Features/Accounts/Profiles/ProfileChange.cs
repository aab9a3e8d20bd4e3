using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>What is new of somebody; what is null or empty stays as it is.</summary>
/// <param name="Name">What the person is called.</param>
/// <param name="Locale">A language.</param>
/// <param name="AgreesTo">The text on personal data that the borrower agrees to.</param>
/// <param name="Answers">What a borrower says of herself.</param>
internal sealed record ProfileChange(string? Name, string? Locale, string? AgreesTo, ImmutableArray<ProfileAnswer> Answers)
{
    /// <summary>For the digest of the command; nothing where only a name and a language could be changed before.</summary>
    public IEnumerable<string> Further => AgreesTo is null && Answers.IsEmpty ? [] : [JsonSerializer.Serialize((string?[])[AgreesTo, .. Answers.SelectMany(answer => (string?[])[answer.Field, answer.Value])])];

    public override string ToString() => "change of a user";
}
