using Growr.Actors.Common;

namespace Growr.Actors.Identity.Eligibility;

/// <summary>
/// The stored keys of one account, each a sign for its kind and a hash, and what check 16 looks for with them.
/// Releases up to 1.4.0 have stored names without a sign, like documents.
/// </summary>
public sealed class IdentityMarks(IReadOnlyCollection<string> marks)
{
    /// <summary>The signs of <see cref="IdentityKind"/>. A document has none.</summary>
    public const char Likeness = '~', ProvenName = '?', AccountName = '!', ShortName = '-';

    public static FailedCheck SamePerson { get; } = new(Checks.OtherAccounts, Codes.NotEligible,
        "somebody with the same identity has a loan under another account.");

    public static FailedCheck Namesake { get; } = new(Checks.OtherAccounts, Codes.StatusUnavailable,
        "Somebody with the same name or document number has a loan under another account.");

    public static FailedCheck Unidentified { get; } = new(Checks.OtherAccounts, Codes.StatusUnavailable,
        "The borrower's name and birth date were not shown, so a loan under another account cannot be ruled out.");

    /// <summary>Whether a credential has shown a name and a birth date.</summary>
    public bool AreIdentifying => marks.Any(mark => mark[0] == ProvenName);

    /// <summary>Whether any name is noted, at least that of the account.</summary>
    public bool HaveName => marks.Any(mark => mark[0] is ProvenName or AccountName);

    /// <summary>The marks without their signs. Accounts that can find each other have one in common.</summary>
    public IEnumerable<string> Hashes =>
        marks.Select(mark => mark.TrimStart(Likeness, ProvenName, AccountName, ShortName));

    /// <summary>An account with one of these marks is the same person's.</summary>
    public IReadOnlyList<string> OfSamePerson =>
        [.. marks.Where(mark => mark[0] is not (Likeness or ProvenName or AccountName or ShortName)
            && !marks.Contains(Likeness + mark))];

    /// <summary>An account with one of these marks may be the same person's.</summary>
    public IReadOnlyList<string> OfNamesakes =>
    [
        .. marks.Where(mark => mark[0] == Likeness)
            .SelectMany(mark => new[] { mark, mark[1..], ShortName + mark[1..] }),
        .. marks.Where(mark => mark[0] == ShortName).Select(mark => Likeness + mark[1..]),
        .. marks.Where(mark => mark[0] == ProvenName).Select(mark => AccountName + mark[1..]),
    ];

    public static string Of(IdentityKind kind, string hash) => kind switch
    {
        IdentityKind.Likeness => Likeness + hash,
        IdentityKind.ProvenName => ProvenName + hash,
        IdentityKind.AccountName => AccountName + hash,
        IdentityKind.ShortName => ShortName + hash,
        _ => hash,
    };
}
