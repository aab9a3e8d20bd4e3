using System.Text.Json.Serialization;

namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// That something waits for somebody who has an account. What it is stands behind the sign-in, unless a feature has
/// added <see cref="NoticeDetails"/>.
/// </summary>
[JsonConverter(typeof(CodeEnumConverter<Notice>))]
internal enum Notice
{
    /// <summary>To an organization's admins: an investor asks to be invited.</summary>
    InvitationRequested,

    /// <summary>To an investor.</summary>
    InvitedToInvest,

    /// <summary>To an organization's admins: an investor signed.</summary>
    ContractSigned,

    /// <summary>To a borrower who was blocked, by text message: she still pays.</summary>
    AccessPaused,

    /// <summary>To an organization's admins: one of them has another address.</summary>
    AdminMoved,

    /// <summary>To an organization's admins: another one was invited.</summary>
    AdminInvited,

    /// <summary>To an organization's admins: the authenticator of one of them was taken away.</summary>
    AdminReset,

    /// <summary>To an investor: a lender on another node has signed two histories of its books.</summary>
    LenderInConflict,

    /// <summary>To an investor: a witness follows a lender at a host that this node does not.</summary>
    LenderAtOtherHost,

    /// <summary>To an investor: this node follows a lender at another host than before.</summary>
    LenderChangedHost,

    /// <summary>To an organization's admins: one of them wants to connect a wallet.</summary>
    WalletProposed,

    /// <summary>To an organization's admins: a wallet was connected, changed or disconnected.</summary>
    WalletChanged,

    /// <summary>To an organization's admins: one of them wants its copies to go to another bucket or key.</summary>
    CopiesProposed,

    /// <summary>To an organization's admins: its copies go to another bucket or key.</summary>
    CopiesChanged,

    /// <summary>To an organization's admins: it has stopped here, to go on at another node.</summary>
    OrganizationMoved,

    /// <summary>To an organization's admins: it gets no more copies.</summary>
    CopiesStopped,

    /// <summary>To an organization's admins: an operator wants to take it back to a backup.</summary>
    GoingBackAsked,

    /// <summary>To its admins and the operators: an organization seems to work at another node too.</summary>
    LaterHostSeen,

    /// <summary>To an organization's admins and investors: its approval policy is weaker than before.</summary>
    PolicyRelaxed,

    /// <summary>To the same people: in seven days one person can relax the policy or confirm an admin.</summary>
    ActingAlone,

    /// <summary>To an investor: a lender on another node has done either.</summary>
    LenderRelaxes,

    /// <summary>Only release 1.x has queued it, for admins: one of them has decided alone under BASIC.</summary>
    DecidedAlone,

    /// <summary>The same for the investors whom that decision concerns.</summary>
    InvestmentChanged,

    /// <summary>To a project's admins and investors: it breaks its senior terms, and still lends.</summary>
    TermsBroken,

    /// <summary>To the same people: it has stopped lending.</summary>
    LendingStopped,

    /// <summary>To the same people: investors let it lend although it breaks its terms.</summary>
    BreachWaived,

    /// <summary>To the same people: it keeps its terms again.</summary>
    TermsKept,

    /// <summary>To a project's senior investors: admins have paid junior capital during a breach.</summary>
    JuniorPaid,

    /// <summary>To a project's investors: its new loans have other terms.</summary>
    LoanTermsChanged,

    /// <summary>To an investor, or the admins of a fund: a lender on another node states the same.</summary>
    RemoteLoanTermsChanged,

    /// <summary>To an investor: a refund under senior terms has come back to the lender.</summary>
    RefundBounced,

    /// <summary>To an investor, or the admins of a fund: an investment has a new warning.</summary>
    InvestmentWarning,

    /// <summary>To an organization's admins: an investor disagrees with an entry.</summary>
    EntryDisputed,

    /// <summary>To an organization's admins: somebody has made one of them a code for a new password.</summary>
    AdminPasswordCode,

    /// <summary>To an investor: the account has a new authenticator.</summary>
    AuthenticatorSet,
}
