using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>How an organization's approval policy changes.</summary>
public static class PolicyRules
{
    /// <summary>Admins and investors know this long in advance what one person is going to do alone.</summary>
    public static readonly TimeSpan Notice = TimeSpan.FromDays(7);

    public static Refusal NoRequest => new(Codes.NotFound, "This request was replaced or decided.");

    public static Refusal NoChoice => new(Codes.IllegalState,
        "You can no longer choose this alone. Ask for the other policy, which another admin or the operator confirms.");

    public static StatedPolicy Stated(this ApprovalPolicy policy) =>
        policy == ApprovalPolicy.Sole ? StatedPolicy.Sole : StatedPolicy.Strict;

    /// <summary>Nodes before release 2.0.0 state nothing for BASIC.</summary>
    public static StatedPolicy PolicyOf(LenderApprovals? approvals) => approvals?.Policy ?? StatedPolicy.Basic;

    public static PolicyRequest? Request(this Organization one, string id) =>
        one.PolicyRequests?.FirstOrDefault(request => request.Id == id);

    /// <summary>The request about an admin, or for null the one about the policy.</summary>
    public static PolicyRequest? RequestAbout(this Organization one, ActorId? admin) =>
        one.PolicyRequests?.FirstOrDefault(request => request.AdminId == admin);

    public static LenderApprovals ForInvestors(this Organization one)
    {
        var ends = (one.PolicyRequests ?? []).Select(request => request.NoticeEndsAt).ToList();
        return new(one.ApprovalPolicy.Stated(), one.PolicyRelaxedAt, ends.Min(), ends.Max() - Notice);
    }

    /// <summary>Whether an investor who knew an earlier state must be told of this one.</summary>
    public static bool IsWarningAfter(this LenderApprovals? now, LenderApprovals? before) =>
        PolicyOf(now) < PolicyOf(before)
        || now?.RelaxedAt > (before?.RelaxedAt ?? DateTimeOffset.MinValue)
        || now?.NotifiedAt > (before?.NotifiedAt ?? DateTimeOffset.MinValue);

    internal static Refusal? TooEarly(this PolicyRequest request, DateTimeOffset now) => now < request.NoticeEndsAt
        ? new Refusal(Codes.IllegalState, "The seven days of notice are not over. Wait, or ask another admin.")
        : null;

    internal static Organization Asked(this Organization before, PolicyRequest? request) =>
        (before.ApprovalPolicy, request?.Policy) switch
        {
            (ApprovalPolicy.Strict, ApprovalPolicy.Sole) => before.With(null, request),
            (_, ApprovalPolicy.Strict) => before with { ApprovalPolicy = ApprovalPolicy.Strict, MayChooseSole = false },
            _ => before,
        };

    internal static Organization Relaxed(this Organization before, DateTimeOffset now) =>
        before.With(null, null) with
        {
            ApprovalPolicy = ApprovalPolicy.Sole,
            PolicyRelaxedAt = now,
            MayChooseSole = false,
        };

    internal static Organization Confirmed(
        this Organization before, OrganizationChange.ConfirmPolicy confirm, DateTimeOffset now)
    {
        var request = before.Request(confirm.Id)!;
        return confirm.IsAlone && request.NoticeEndsAt is null
            ? before.Announced(request, now)
            : before.Relaxed(now);
    }

    internal static Organization Announced(this Organization before, PolicyRequest request, DateTimeOffset now) =>
        before.With(request.AdminId, request with { NoticeEndsAt = now + Notice });

    internal static Organization Counted(this Organization before, OrganizationChange.CountAdmin count) =>
        count.IsSecond
            ? before.With(count.Admin, null) with { ApprovalPolicy = ApprovalPolicy.Strict, MayChooseSole = false }
            : before.With(count.Admin, null);

    /// <summary>Replaces or removes what <see cref="RequestAbout"/> finds.</summary>
    internal static Organization With(this Organization before, ActorId? admin, PolicyRequest? request)
    {
        var requests = (before.PolicyRequests ?? []).Where(one => one.AdminId != admin).Append(request)
            .OfType<PolicyRequest>().ToImmutableArray();
        return before with { PolicyRequests = requests.IsEmpty ? null : requests };
    }
}
