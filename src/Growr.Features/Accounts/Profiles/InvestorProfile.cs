namespace Growr.Features.Accounts;

/// <summary>An investor's legal identity, which contracts name. This is personal data and is never logged.</summary>
public sealed record InvestorProfile
{
    public const int LengthMax = 120;

    /// <summary>Legal name of the person or company that invests, 1 to 120 characters.</summary>
    public required string LegalName { get; init; }

    /// <summary>Country: two letters of ISO 3166-1, such as KE.</summary>
    public required string Country { get; init; }

    /// <summary>Number in a register of companies or taxpayers; null if none was given.</summary>
    public string? RegistrationNumber { get; init; }

    public override string ToString() => "profile of an investor";
}
