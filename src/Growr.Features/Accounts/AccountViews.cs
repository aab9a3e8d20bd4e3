using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>The tokens of a session. They are shown only once.</summary>
/// <param name="AccessToken">Opens the API: send it with each request as `Authorization: Bearer TOKEN`.</param>
/// <param name="AccessExpiresAt">When the access token expires.</param>
/// <param name="RefreshToken">Gets new tokens from `refreshToken`, once.</param>
/// <param name="RefreshExpiresAt">When the refresh token expires.</param>
/// <param name="User">The person who signed in.</param>
/// <param name="IsLimited">True if the person must set up a second factor before they can do anything else.</param>
internal sealed record SignedInView(string AccessToken, DateTimeOffset AccessExpiresAt, string RefreshToken, DateTimeOffset RefreshExpiresAt, User User, bool IsLimited)
{
    public static SignedInView Of(SignedIn signedIn) =>
        new(signedIn.Access.Reveal(), signedIn.AccessEndsAt, signedIn.Refresh.Reveal(), signedIn.RefreshEndsAt, signedIn.User, signedIn.IsLimited);

    public override string ToString() => $"tokens of {User}";
}

/// <summary>One of the places where you are signed in.</summary>
/// <param name="Id">ID of the session, for `revokeSession`.</param>
/// <param name="CreatedAt">When the person signed in.</param>
/// <param name="RefreshedAt">When the session's tokens were last renewed.</param>
/// <param name="ExpiresAt">When the session ends, unless its tokens are renewed before.</param>
/// <param name="IsThis">True for the session that sends this request.</param>
internal sealed record SessionView(string Id, DateTimeOffset CreatedAt, DateTimeOffset RefreshedAt, DateTimeOffset ExpiresAt, bool IsThis)
{
    public static SessionView Of(SessionRow row, Caller caller) => new(row.Id, row.CreatedAt, row.RefreshedAt, row.ExpiresAt, row.Id == caller.Session);
}

/// <summary>
/// A person to invite. Agents and borrowers need a phone number, and all others an e-mail address.
/// </summary>
internal sealed record NewMember
{
    public const string LocaleDefault = "en";

    /// <summary>Kind of account.</summary>
    public required UserType Type { get; init; }

    /// <summary>The organization to join; by default your own. Investors belong to none.</summary>
    public TenantId? OrganizationId { get; init; }

    /// <summary>Name of the person, 1 to 120 characters.</summary>
    public required string Name { get; init; }

    /// <summary>E-mail address of an admin, auditor, investor or operator.</summary>
    public string? Email { get; init; }

    /// <summary>
    /// Phone number of an agent or borrower: with + and the country code, or as it is dialled in the organization's
    /// country.
    /// </summary>
    public string? Phone { get; init; }

    /// <summary>
    /// True for a borrower who has no phone of their own, and gets a `cardNumber` instead. Only admins can ask for it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNoPhone { get; init; }

    /// <summary>Language of messages to the person, such as en, fr, sw or es; by default en.</summary>
    public string Locale { get; init; } = LocaleDefault;

    [JsonIgnore] public string CheckedName => Checked(Name);

    /// <param name="country">Whose national phone numbers are taken.</param>
    public Contact ContactIn(string? country) => UserLifecycle.UsesPhone(Type) ? Input.NewPhone(Phone, country, "member.phone") : Input.Email(Email, "member.email");

    public static string Checked(string name)
    {
        if (string.IsNullOrWhiteSpace(TypedText.Visible(name)) || name.Length > NameLengthMax)
            throw RefusedError.Invalid("name", $"A name needs 1 to {NameLengthMax} characters.");
        Input.Plain(name.Trim(), "name");
        return TypedText.Composed(name).Trim();
    }

    public static string CheckedLocale(string locale) => locale.Length is >= 2 and <= LocaleLengthMax && locale.All(c => char.IsAsciiLetter(c) || c == '-')
        ? locale
        : throw RefusedError.Invalid("locale",
            $"{TypedText.Quoted(locale)} is not a language code. Write one such as en, fr, sw or es.");

    public override string ToString() => $"{Type} to invite";

    private const int NameLengthMax = 120;
    private const int LocaleLengthMax = 16;
}
