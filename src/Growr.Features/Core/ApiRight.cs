using System.Text.Json.Serialization;

namespace Growr.Features.Core;

/// <summary>Something that an API key may do. No key can pay money out, decide about loans, or change accounts.
/// </summary>
[JsonConverter(typeof(CodeEnumConverter<ApiRight>))]
internal enum ApiRight
{
    /// <summary>`project`, `projects`, `projectSummaries` and `getProjectPerformance`.</summary>
    ReadProjects,

    /// <summary>
    /// `loan`, `loans`, `declinedApplications`, `getSchedule`, `getPayoff`, `getStatement`, `lendingFigures` and
    /// `collectionsByMonth`.
    /// </summary>
    ReadLoans,

    /// <summary>`payment`, `payments` and `findByLoan`.</summary>
    ReadPayments,

    /// <summary>`funding`, `fundingEntries`, `listUnmatched` and `getWaterfall`.</summary>
    ReadFunding,

    /// <summary>
    /// `members` and `user`; and in loans and payments the borrower, where money is sent, and searching and sorting by
    /// borrowers.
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
}
