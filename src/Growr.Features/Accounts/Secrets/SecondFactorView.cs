using System.Collections.Immutable;

namespace Growr.Features.Accounts;

/// <summary>The result of setting up an authenticator.</summary>
/// <param name="RecoveryCodes">Codes that each work once instead of the authenticator. They are shown only
/// once.</param>
/// <param name="SignedIn">The new session.</param>
internal sealed record SecondFactorView(ImmutableArray<string> RecoveryCodes, SignedInView SignedIn)
{
    public override string ToString() => "recovery codes";
}
