using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>How an organization's approval policy changes.</summary>
public static class PolicyRules
{
    /// <summary>Admins and investors know this long in advance what one person is going to do alone.</summary>
    public static readonly TimeSpan Notice = TimeSpan.FromDays(7);

    public static Refusal NoRequest => new(Codes.NotFound, "This request was replaced or decided.");

    public static bool IsWeakerThan(this ApprovalPolicy one, ApprovalPolicy other) =>
        one != other && (one == ApprovalPolicy.Sole || other == ApprovalPolicy.Strict);

    /// <summary>BASIC never promised the extra safeguards, so there they follow a setting.</summary>
    public static bool IsSafeguarded(this ApprovalPolicy policy, bool hasSafeguards) =>
        hasSafeguards || policy != ApprovalPolicy.Basic;

    public static PolicyRequest? Request(this Organization one, string id) =>
        one.PolicyRequests?.FirstOrDefault(request => request.Id == id);

    /// <summary>The request about an admin, or for null the one about the policy.</summary>
    public static PolicyRequest? RequestAbout(this Organization one, ActorId? admin) =>
        one.PolicyRequests?.FirstOrDefault(request => request.AdminId == admin);

    /// <summary>Null for BASIC with nothing to report, so that statements stay as earlier releases wrote them.
    /// </summary>
    public static LenderApprovals? ForInvestors(this Organization one)
    {
        var ends = (one.PolicyRequests ?? []).Select(request => request.NoticeEndsAt).ToList();
        var shown = new LenderApprovals(one.ApprovalPolicy, one.PolicyRelaxedAt, ends.Min(), ends.Max() - Notice);
        return shown == new LenderApprovals(ApprovalPolicy.Basic) ? null : shown;
    }

    /// <summary>Whether an investor who knew an earlier state must be told of this one.</summary>
    public static bool IsWarningAfter(this LenderApprovals? now, LenderApprovals? before) =>
        (now?.Policy ?? ApprovalPolicy.Basic).IsWeakerThan(before?.Policy ?? ApprovalPolicy.Basic)
        || now?.RelaxedAt > (before?.RelaxedAt ?? DateTimeOffset.MinValue)
        || now?.NotifiedAt > (before?.NotifiedAt ?? DateTimeOffset.MinValue);

    internal static Refusal? TooEarly(this PolicyRequest request, DateTimeOffset now) => now < request.NoticeEndsAt
        ? new Refusal(Codes.IllegalState, "The seven days of notice are not over. Wait, or ask another admin.")
        : null;

    internal static Organization Asked(this Organization before, PolicyRequest? request) =>
        request?.Policy is not { } wanted || wanted == before.ApprovalPolicy ? before
        : wanted.IsWeakerThan(before.ApprovalPolicy) ? before.With(null, request)
        : before.With(null, null) with { ApprovalPolicy = wanted };

    internal static Organization Confirmed(
        this Organization before, OrganizationChange.ConfirmPolicy confirm, DateTimeOffset now)
    {
        var request = before.Request(confirm.Id)!;
        return confirm.IsAlone && request.NoticeEndsAt is null
            ? before.Announced(request, now)
            : before.With(null, null) with { ApprovalPolicy = request.Policy!.Value, PolicyRelaxedAt = now };
    }

    internal static Organization Announced(this Organization before, PolicyRequest request, DateTimeOffset now) =>
        before.With(request.AdminId, request with { NoticeEndsAt = now + Notice });

    internal static Organization Counted(this Organization before, OrganizationChange.CountAdmin count) =>
        count.IsSecond && before.ApprovalPolicy == ApprovalPolicy.Sole
            ? before.With(count.Admin, null) with { ApprovalPolicy = ApprovalPolicy.Strict }
            : before.With(count.Admin, null);

    /// <summary>Replaces or removes what <see cref="RequestAbout"/> finds.</summary>
    internal static Organization With(this Organization before, ActorId? admin, PolicyRequest? request)
    {
        var requests = (before.PolicyRequests ?? []).Where(one => one.AdminId != admin).Append(request)
            .OfType<PolicyRequest>().ToImmutableArray();
        return before with { PolicyRequests = requests.IsEmpty ? null : requests };
    }
}
