using System.Collections.Frozen;
using Growr.Actors.Common;
using static Growr.Actors.Tenancy.Scope;

namespace Growr.Actors.Tenancy;

/// <summary>
/// Who may do what: the one table of rights. The gateway asks it before anything else and hands the answer to whatever carries the
/// action out; nothing else decides about roles.
/// </summary>
public static class Rights
{
    /// <summary>How far a role's right to an action goes; <see cref="None"/> when it has none.</summary>
    public static Scope Of(Role role, Act act) => role == Role.Auditor ? OfAuditor(act) : Table[act][(int)role];

    /// <summary>Whether a right only lets a role look. Such a role is refused every command that needs it.</summary>
    public static bool OnlyReads(Role role, Act act, bool isVoter = false) =>
        role == Role.Auditor && act is not (Act.ChangeUsers or Act.ReadMemberFiles)
        && !(isVoter && act == Act.DecideLoans);

    /// <summary>
    /// The same for the staff of a fund, who have no lending office. They read as an investor does, and their admins
    /// run the organization and take the steps of its investments.
    /// </summary>
    public static Scope InFund(Role role, Act act) => (act, role == Role.OriginatorAdmin) switch
    {
        (Act.HandleIntents, true) => OwnOrganization,
        (Act.HandleIntents, false) => ReadOwn,
        (Act.ManageUsers or Act.ReadUsers or Act.ChangeUsers or Act.ManageOrganization or Act.ReadAuditLog, true) =>
            Of(role, act),
        (Act.ReadUsers or Act.ReadAuditLog, _) when role == Role.Auditor => Of(role, act),
        _ => Of(Role.Investor, act),
    };

    /// <summary>What somebody without a right is told; null for who has it.</summary>
    public static Refusal? RefusalOf(Role role, Act act) => RefusalOf(role, act, Of(role, act));

    /// <inheritdoc cref="RefusalOf(Role, Act)"/>
    public static Refusal? RefusalOf(Role role, Act act, Scope scope) => scope != None ? null
        : role == Role.Public ? new Refusal(Codes.Unauthenticated, "Sign in first.")
        : act == Act.ManageNode
            ? new Refusal(Codes.Forbidden, "Your role does not allow this. Ask an operator of this node.")
        : role == Role.OriginatorAdmin ? new Refusal(Codes.Forbidden, "Your role does not allow this.")
        : new Refusal(Codes.Forbidden, "Your role does not allow this. Ask an admin of your organization.");

    // An auditor has an admin's scopes and no separate queries, and the gate refuses commands that need these rights.
    // So a new report is open to auditors by default, and a new command is closed.
    // Settings are left out, because they show addresses and keys with which money can be reported or moved.
    private static Scope OfAuditor(Act act) => act switch
    {
        Act.ChangeUsers => Self,
        Act.ReadUsers or Act.ReadOrganization or Act.ReadProjects or Act.ReadLoans or Act.ReadAuditLog
            or Act.ManageProjects or Act.MoveLoans or Act.CollectCash or Act.HandleIntents or Act.HandleFunding
            or Act.DecideLoans or Act.ExplainResults or Act.ReadMemberFiles => Of(Role.OriginatorAdmin, act),
        _ => None,
    };

    private static readonly FrozenDictionary<Act, Scope[]> Table = new Dictionary<Act, Scope[]>
    {
        // NODE_OPERATOR, ORIGINATOR_ADMIN, ORIGINATOR_AGENT, INVESTOR, BORROWER, SYSTEM, PEER, PUBLIC
        [Act.ManageNode] = [Any, None, None, None, None, None, None, None],
        [Act.ManageUsers] = [AdminsOfAnyOrganization, UsersOfOwnOrganization, BorrowersToInvite, None, None, None, None, None],
        [Act.ReadUsers] = [AdminsOfAnyOrganization, UsersOfOwnOrganization, AssignedBorrowers, Self, Self, Any, None, None],
        [Act.ChangeUsers] = [Self, UsersOfOwnOrganization, Self, Self, Self, None, None, None],
        [Act.ReadMemberFiles] = [None, OwnOrganization, AssignedBorrowers, None, Self, None, None, None],
        [Act.AssignBorrowers] = [None, OwnOrganization, None, None, None, None, None, None],
        [Act.ManageOrganization] = [None, OwnOrganization, None, None, None, None, None, None],
        [Act.ReadOrganization] = [Any, OwnOrganization, OwnOrganization, OwnOrganization, OwnOrganization, Any, None, None],
        [Act.ManageProjects] = [None, OwnOrganization, None, None, None, None, None, None],
        [Act.ReadProjects] = [Metadata, OwnOrganization, LendingPart, PublicOrInvited, PublicOrOpenToBorrower, Any, PublicCopy, PublicCopy],
        [Act.ApplyForLoans] = [None, OnBehalfWithCode, Assisting, None, Self, Any, None, None],
        [Act.ReadLoans] = [None, OwnOrganization, AssignedBorrowers, FundedPseudonymously, Self, Any, PublicCopy, PublicCopy],
        [Act.MoveLoans] = [None, OwnOrganizationTwoPersons, None, None, None, None, None, None],
        [Act.DecideLoans] = [None, OwnOrganization, None, None, None, None, None, None],
        [Act.CollectCash] = [None, Any, Any, None, Confirming, None, None, None],
        [Act.HandleIntents] = [None, OwnProjects, None, Own, None, None, None, None],
        [Act.HandleFunding] = [None, OwnOrganization, None, ReadOwn, None, Detecting, None, None],
        [Act.IssueCredentials] = [None, AsOwnIssuer, None, None, Requesting, Any, IfTrusted, None],
        [Act.VerifyCredentials] = [None, ResultOnly, None, None, None, Any, IfTrusted, None],
        [Act.ReadCreditRecord] = [None, None, None, None, Self, WithConsent, None, None],
        [Act.ReadNames] = [None, None, None, None, Self, Any, None, None],
        [Act.ExplainResults] = [None, ResultOnly, None, None, Self, None, None, None],
        [Act.ReadAuditLog] = [OwnOrganization, OwnOrganization, None, None, None, None, None, None],
    }.ToFrozenDictionary();
}
