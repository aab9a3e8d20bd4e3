using System.Text.Json.Serialization;

namespace Growr.Features.Core;

/// <summary>Something that an API key may do. No key gives a second approval, or changes staff or settings.</summary>
[JsonConverter(typeof(CodeEnumConverter<ApiRight>))]
internal enum ApiRight
{
    /// <summary>
    /// `project`, `projects`, `projectSummaries`, `getProjectPerformance`, `getFeed`, `getZaps` and `nostrProfile`.
    /// </summary>
    ReadProjects,

    /// <summary>
    /// `loan`, `loans`, `declinedApplications`, `getSchedule`, `getPayoff`, `getStatement`, `topUp`, `lendingFigures`
    /// and `collectionsByMonth`.
    /// </summary>
    ReadLoans,

    /// <summary>`payment`, `payments` and `findByLoan`.</summary>
    ReadPayments,

    /// <summary>`funding`, `fundingEntries`, `listUnmatched` and `getWaterfall`.</summary>
    ReadFunding,

    /// <summary>
    /// `members` and `user`; names and phone numbers in all other answers and exports; where money is sent, the reasons
    /// that were typed about a loan, and searching and sorting by borrowers.
    /// </summary>
    ReadPeople,

    /// <summary>`auditLog`.</summary>
    ReadAuditLog,

    /// <summary>`addRepayment`.</summary>
    RecordRepayments,

    /// <summary>`fund`.</summary>
    RecordFunding,

    /// <summary>
    /// For a fund: `remoteIntent`, `remoteIntents`, `remoteContract`, `remoteStatements`, `remoteLoans`, `remoteBook`,
    /// `fundedLoanSums`, `portfolio`, `returns`, `cashFlows`, `ledgers`, `ledgerYears` and `investorStatement`.
    /// </summary>
    ReadInvestments,

    /// <summary>
    /// For borrowers only: `addMember`, `updateUser`, `assignBorrower`, `blockUser`, `unblockUser`, `guaranteeLimit`
    /// and `setGuaranteeLimit`. For those whom a key has added, also `resendInvitation` and `correctInvitation`, so the
    /// key's holder could act as them.
    /// </summary>
    ManageMembers,

    /// <summary>
    /// `issueVC`, `suspendVC`, `resumeVC`, `revokeVC`, `listIssued`, `getOffer`, `vcOffers`, `vcRequests` and
    /// `declineVCRequest`.
    /// </summary>
    IssueCredentials,

    /// <summary>`applicationReview`, `minutes`, `approveLoan` and `declineLoan`.</summary>
    DecideLoans,

    /// <summary>`addDisbursement`. Neither a key nor the admin who made it is the payout's second person.</summary>
    RecordPayouts,

    /// <summary>
    /// `periodReport`, `income`, `vintages`, `moneyBalances`, `monthClosings`, `monthEnds`, `chargesOwed` and
    /// `reconcile`; /statements, and the tables under /export.
    /// </summary>
    ReadAccounts,
}
