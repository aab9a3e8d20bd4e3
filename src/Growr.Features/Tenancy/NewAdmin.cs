using System.Text.Json.Serialization;
using Growr.Features.Accounts;

namespace Growr.Features.Tenancy;

/// <summary>The first admin of a new organization.</summary>
internal sealed record NewAdmin
{
    /// <summary>Name of the person, 1 to 120 characters.</summary>
    public required string Name { get; init; }

    /// <summary>E-mail address that the invitation goes to.</summary>
    public required string Email { get; init; }

    /// <summary>Language of messages to the person, such as en, fr, sw or es; by default en.</summary>
    public string Locale { get; init; } = NewMember.LocaleDefault;

    /// <summary>True if this person also operates the node; see `declareOperator`.</summary>
    public bool IsOperator { get; init; }

    [JsonIgnore] public Contact Contact => Input.Email(Email, "admin.email");

    /// <exception cref="RefusedError">VALIDATION: before anything is made.</exception>
    public NewAdmin Checked() => this with { Name = NewMember.Checked(Name), Locale = NewMember.CheckedLocale(Locale) };

    public override string ToString() => "admin to invite";
}
