namespace Growr.Actors.Identity;

/// <summary>What a stranger may make this room read or keep, each with its reason.</summary>
public static class IdentityLimits
{
    /// <summary>A credential of every category with all claims shown is below 8 KiB; room for larger issuers.</summary>
    public const int PresentationCharsMax = 64 * 1024;

    /// <summary>The largest category has 16 disclosures.</summary>
    public const int DisclosuresMax = 128;

    /// <summary>Levels of a claim: categories have three. Each of many disclosures may hold the next, so their number does not bound it.</summary>
    public const int ClaimDepthMax = 16;

    /// <summary>One disclosure: the longest claim is 280 characters; nested claims carry digests of 43.</summary>
    public const int DisclosureCharsMax = 8 * 1024;

    /// <summary>A compact signature object apart from presentations: results, key bindings.</summary>
    public const int JwsCharsMax = 64 * 1024;

    /// <summary>A signature apart from its document: its header holds a DID twice at most.</summary>
    public const int DetachedCharsMax = 4 * 1024;

    /// <summary>Credentials shown at once: the criteria name a handful, endorsements may be many.</summary>
    public const int PresentationsMax = 32;

    /// <summary>A status list token: 131 072 entries of 2 bits do not compress below 32 KiB when random.</summary>
    public const int StatusTokenCharsMax = 2 * 1024 * 1024;

    /// <summary>A status list unpacked: a million entries of 8 bits.</summary>
    public const int StatusListBytesMax = 1024 * 1024;

    /// <summary>Entries of each status list: enough that an index tells nobody whose it is.</summary>
    public const int StatusEntries = 131_072;

    /// <summary>How many of them are given out: with a free one in four a place is found in a few steps.</summary>
    public const int StatusEntriesUsedMax = StatusEntries * 3 / 4;

    /// <summary>The newest keys of an issuer, which its DID document lists. Others read 64 KiB of it.</summary>
    public const int IssuerKeysMax = 100;

    /// <summary>Borrowers who wait for credentials of one issuer, nine each at most; all of them are one answer.</summary>
    public const int WishesMax = 2_000;

    /// <summary>Lines of the issued index in one answer.</summary>
    public const int IssuedPageMax = 100;

    /// <summary>Longest time a credential may be issued for: the longest usual one is 36 months.</summary>
    public const int ValidityMonthsMax = 60;

    /// <summary>Credentials in one person's record: nine categories, some of them several times. A record is decrypted whole.</summary>
    public const int RecordCredentialsMax = 64;

    /// <summary>A wallet's file: a full record of usual credentials, 4 KiB each, encoded twice.</summary>
    public const int WalletFileCharsMax = 512 * 1024;

    /// <summary>Issuers one organization trusts: its neighbours, merchants and providers of data.</summary>
    public const int TrustedIssuersMax = 500;

    /// <summary>Consents of one person that are in force at once.</summary>
    public const int ConsentsMax = 64;

    /// <summary>Uses of a record that its person can look back on.</summary>
    public const int UsesKept = 100;

    /// <summary>Moves of a record whose repeats are known: people move a few times in their lives.</summary>
    public const int MovesKept = 32;

    /// <summary>A DID document as served (did:web).</summary>
    public const int DidDocumentBytesMax = 64 * 1024;

    /// <summary>Text of a DID.</summary>
    public const int DidCharsMax = 400;

    /// <summary>Clocks of issuers may differ from ours by this much.</summary>
    public static readonly TimeSpan ClockSkew = TimeSpan.FromSeconds(60);

    /// <summary>How far a key binding's time may be from now.</summary>
    public static readonly TimeSpan KeyBindingAgeMax = TimeSpan.FromSeconds(300);

    /// <summary>How long a verification request waits for its presentation.</summary>
    public static readonly TimeSpan RequestLifetime = TimeSpan.FromMinutes(10);

    /// <summary>How long a verification result may be used for an application.</summary>
    public static readonly TimeSpan ResultLifetime = TimeSpan.FromHours(24);
}
