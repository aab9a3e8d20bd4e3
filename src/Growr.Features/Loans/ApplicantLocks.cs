namespace Growr.Features.Loans;

/// <summary>What is done for one person, by their ID or identity, is done one at a time.</summary>
// It protects checks 14 and 16, votes, the limits of guarantees and pledges, collateral, erasures, and imports of loans
// and security. An item of collateral can be a key too.
internal sealed class ApplicantLocks : KeyedLock;
