namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// What a feature adds below the e-mail of a notice. It is written when the e-mail is sent, so it is never stored and
/// never out of date.
/// </summary>
internal sealed record NoticeDetails(Notice Notice, Func<GrowrNode, NoticeReader, Task<string>> WriteAsync);

/// <summary>Who gets a notice.</summary>
/// <param name="User">The account.</param>
/// <param name="Site">Where that person signs in; null if the node has no public address.</param>
internal sealed record NoticeReader(User User, string? Site);
