namespace Growr.Features.Loans;

/// <summary>What is done for one person, by their ID or identity, is done one at a time.</summary>
internal sealed class ApplicantLocks : KeyedLock;
