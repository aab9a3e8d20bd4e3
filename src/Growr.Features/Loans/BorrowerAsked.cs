namespace Growr.Features.Loans;

/// <summary>A borrower was asked whether somebody may apply in their name.</summary>
/// <param name="Key">Send this key with `applyForBorrower`, together with the borrower's code.</param>
/// <param name="ExpiresAt">When the borrower's code expires.</param>
/// <param name="IsSent">True if the code was sent by text message. Otherwise the borrower finds it only under
/// `myCodes`.</param>
internal sealed record BorrowerAsked(string Key, DateTimeOffset ExpiresAt, bool IsSent);
