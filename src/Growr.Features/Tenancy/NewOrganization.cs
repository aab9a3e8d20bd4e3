using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Policy = Growr.Actors.Tenancy.ApprovalPolicy;

namespace Growr.Features.Tenancy;

/// <summary>A new organization.</summary>
internal sealed record NewOrganization
{
    /// <summary>Name, 1 to 120 characters. No other organization of this node has it.</summary>
    public required string Name { get; init; }

    /// <summary>Name in the organization's official papers, 1 to 120 characters.</summary>
    public required string LegalName { get; init; }

    /// <summary>Its number in a register of companies, up to 120 characters. A fund's contracts name it.</summary>
    public string? RegistrationNumber { get; init; }

    /// <summary>Kind of organization. INVESTOR makes a fund, unless it is a sandbox.</summary>
    public required OrganizationKind Kind { get; init; }

    /// <summary>Country: two letters of ISO 3166-1, such as KE.</summary>
    public required string Country { get; init; }

    /// <summary>Time zone by its IANA name, such as Africa/Nairobi. The business day ends there at midnight.</summary>
    public required string TimeZone { get; init; }

    /// <summary>Currency of its loans, such as KES. It cannot be changed later.</summary>
    public required Currency Currency { get; init; }

    /// <summary>Language of the organization, such as en, fr, sw or es; by default en.</summary>
    public string Locale { get; init; } = NewMember.LocaleDefault;

    /// <summary>
    /// Whether the organization is a sandbox, to try out such things as a month end. Nothing of a sandbox is public, it
    /// moves no real money, and its admins move its business date. It stays one, and no other organization becomes one.
    /// </summary>
    public bool IsSandbox { get; init; }

    /// <summary>Who approves decisions; by default STRICT, but SOLE for a sandbox and in `setUpNode`.</summary>
    public ApprovalPolicy? ApprovalPolicy { get; init; }

    public Organization With(TenantId id)
    {
        OrganizationTexts.Check("organization", Name, LegalName, Country, TimeZone, Locale);
        return new Organization
        {
            Id = id,
            Name = Name,
            LegalName = LegalName,
            RegistrationNumber =
                OrganizationTexts.Number("organization", RegistrationNumber) is { Length: > 0 } number ? number : null,
            Kind = Kind,
            IsFund = Kind == OrganizationKind.Investor && !IsSandbox,
            Country = Country,
            TimeZone = TimeZone,
            Locale = Locale,
            Currency = Currency,
            IsSandbox = IsSandbox,
            ApprovalPolicy = ApprovalPolicy ?? (IsSandbox ? Policy.Sole : Policy.Strict),
        };
    }
}
