using Growr.Actors.Tenancy;

namespace Growr.Features.Core;

/// <summary>What a field of the API needs: a right of the table, a session, or nothing.</summary>
/// <param name="Act">The right; null where the table has no row, which is one's own account.</param>
/// <param name="NeedsSession">Whether somebody must be signed in.</param>
internal sealed record Access(Act? Act, bool NeedsSession)
{
    /// <summary>For everybody: the ways in.</summary>
    public static readonly Access Anyone = new(null, NeedsSession: false);

    /// <summary>For whoever is signed in, about nothing but the own account.</summary>
    public static readonly Access OwnAccount = new(null, NeedsSession: true);

    /// <summary>For taking and making repayments, which goes on while an organization is suspended.</summary>
    public static readonly Access ToRepay = To(Actors.Tenancy.Act.CollectCash) with { IsOpenInSuspension = true };

    /// <summary>Whether it is open to people of a suspended organization.</summary>
    public bool StaysOpen => Act is not { } act || IsOpenInSuspension || Suspension.LeavesOpen(act);

    /// <summary>True to keep it open although its act is not.</summary>
    public bool IsOpenInSuspension { get; init; }

    /// <summary>What an API key needs for it; null for what no key may do.</summary>
    public ApiRight? ForKeys { get; init; }

    public static Access To(Act act) => new(act, NeedsSession: true);

    /// <summary>The same where the table gives the right to the public, too.</summary>
    public static Access WithoutSessionTo(Act act) => new(act, NeedsSession: false);
}
