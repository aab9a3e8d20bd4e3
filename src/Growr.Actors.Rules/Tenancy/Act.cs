namespace Growr.Actors.Tenancy;

/// <summary>Groups of actions that rights are given for: the rows of the rights table.</summary>
public enum Act
{
    /// <summary>Create organizations, configure the node.</summary>
    ManageNode,

    /// <summary>Invite and block users.</summary>
    ManageUsers,

    /// <summary>Read what is known of users.</summary>
    ReadUsers,

    /// <summary>Change what is said of a user, or erase it.</summary>
    ChangeUsers,

    /// <summary>Open a member's file and its attachments.</summary>
    ReadMemberFiles,

    /// <summary>Say which agent visits a borrower.</summary>
    AssignBorrowers,

    /// <summary>Change what an organization says of itself.</summary>
    ManageOrganization,
    ReadOrganization,

    /// <summary>Create, change, activate and close projects.</summary>
    ManageProjects,
    ReadProjects,

    /// <summary>Apply for loans and sign them.</summary>
    ApplyForLoans,
    ReadLoans,

    /// <summary>Pay loans out, write them off, reschedule them.</summary>
    MoveLoans,

    /// <summary>Approve applications and vote on them. An auditor must also be a voter of the committee.</summary>
    DecideLoans,

    /// <summary>Take cash, mark services as given.</summary>
    CollectCash,
    HandleIntents,

    /// <summary>Register funding and pay it back.</summary>
    HandleFunding,
    IssueCredentials,
    VerifyCredentials,

    /// <summary>Read what stands in a person's credit record.</summary>
    ReadCreditRecord,

    /// <summary>Make a person's name in a project, and find whose a name is.</summary>
    ReadNames,

    /// <summary>Read in plain words why a check of credentials failed.</summary>
    ExplainResults,

    /// <summary>Read what was done in an organization, or on the node itself.</summary>
    ReadAuditLog,
}
