namespace Growr.Features.Accounts;

/// <summary>What an organization's own list says of a member, as it was brought here.</summary>
/// <param name="Number">By which the organization knows the member; 1 to 40 characters.</param>
/// <param name="Since">When the person became a member.</param>
/// <param name="Email">Besides the phone, by which the member signs in.</param>
public sealed record Membership(string? Number, DateOnly? Since, string? Email)
{
    /// <summary>The same with what it lacks taken from another list.</summary>
    public Membership Or(Membership other) => new(Number ?? other.Number, Since ?? other.Since, Email ?? other.Email);

    public override string ToString() => "membership";
}
