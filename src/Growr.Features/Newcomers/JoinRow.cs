using System.Text.Json;
using Growr.Features.Core.Store;

namespace Growr.Features.Newcomers;

/// <summary>A request to join or to invest. It stays after the decision, which can then be repeated.</summary>
internal sealed class JoinRow : ISealedRow
{
    public static readonly TimeSpan Kept = TimeSpan.FromDays(30);

    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string ProjectKey { get; init; }
    public required bool IsInvestor { get; init; }
    public required DateTimeOffset AskedAt { get; init; }

    /// <summary>A keyed hash of the phone number or e-mail address; null after the decision.</summary>
    public required string? ContactHash { get; set; }

    /// <summary>The encrypted <see cref="Newcomer"/>; null once the request is declined.</summary>
    public byte[]? Person { get; set; }

    /// <summary>The ID of the command that has decided it.</summary>
    public string? DecidedBy { get; set; }

    /// <summary>The account of an admitted person, with which the row is erased.</summary>
    public string? UserId { get; set; }

    public void Seal(AccountKeys keys, Newcomer person) =>
        Person = keys.Seal(this, Field, JsonSerializer.Serialize(person));

    public Newcomer Open(AccountKeys keys) => JsonSerializer.Deserialize<Newcomer>(keys.Open(this, Field, Person!))!;

    private const string Field = "newcomer";
}

/// <summary>What a person has typed, and the language of their page.</summary>
internal sealed record Newcomer(string Name, string? Phone, string? Email, string Locale)
{
    public override string ToString() => "newcomer";
}
