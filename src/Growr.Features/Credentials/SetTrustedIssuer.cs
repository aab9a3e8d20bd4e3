using Growr.Actors.Identity.Trust;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Sets what your organization accepts from an issuer, in the projects named or in all. Without categories, the issuer
/// is no longer trusted there. Settings for other projects stay, unless you set it for all.
/// </summary>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record SetTrustedIssuer(IssuerToTrust Issuer) : Command<IReadOnlyList<Trusted>>
{
    protected override async Task<IReadOnlyList<Trusted>> RunAsync(Call call)
    {
        (await call.Node.Entities.Send(new TrustCommands.SetTrustedIssuer(
            TrustList.IdOf(call.Tenant), call.Command, call.User, Issuer.Did, Issuer.Categories, Issuer.Level,
            Issuer.Since ?? await UsualSinceAsync(call), Issuer.Until, Issuer.Projects))).OrThrow();
        return (await call.Node.Issuers.TrustAsync(call.Tenant)).Issuers;
    }

    private async Task<DateTimeOffset?> UsualSinceAsync(Call call)
    {
        var trusted = (await call.Node.Issuers.TrustAsync(call.Tenant)).Issuers;
        if (trusted.LastOrDefault(one => one.Did == Issuer.Did) is { } present)
            return present.Since;
        var now = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(call.Now, call.Organization.TimeZone);
        return (now - now.TimeOfDay).ToUniversalTime();
    }
}
