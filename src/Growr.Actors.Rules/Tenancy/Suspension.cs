using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>
/// What goes on in an organization that the operator has suspended: debts are still paid. So agents and borrowers still come in, to take and to make repayments and
/// to look; admins do not, and nothing else is done.
/// </summary>
public static class Suspension
{
    /// <summary>Whether these people may sign in while their organization is suspended.</summary>
    public static bool LetsIn(UserType type) => type is UserType.OriginatorAgent or UserType.Borrower;

    /// <summary>Whether an action is open while the organization is suspended: looking, and what people do about themselves; of taking cash only what is for a repayment is.</summary>
    public static bool LeavesOpen(Act act) => act is Act.ReadProjects or Act.ReadLoans or Act.ReadCreditRecord
        or Act.ReadUsers or Act.ChangeUsers or Act.ReadOrganization or Act.ReadAuditLog or Act.ReadNames
        or Act.ExplainResults or Act.ReadMemberFiles;

    public static readonly Refusal Refusal = new(Codes.OrgSuspended,
        "Your organization is suspended, and only repayments are possible. Ask the operator of this node.");
}
