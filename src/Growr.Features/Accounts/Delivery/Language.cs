namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// What letters say in one language. Text messages follow the name of the organization, for which they leave room, and are written in letters of seven bits alone, without accents.
/// </summary>
internal abstract class Language
{
    public static readonly Language English = new English();

    private static readonly Dictionary<string, Language> Others = new() { ["fr"] = new French(), ["es"] = new Spanish(), ["sw"] = new Swahili() };

    public static IEnumerable<Language> All => [English, .. Others.Values];

    /// <summary>That of a locale such as sw or fr-CI; English where nobody has translated it.</summary>
    public static Language Of(string locale) => Others.GetValueOrDefault(locale.Split('-')[0].ToLowerInvariant(), English);

    public abstract string Invited(string code);

    /// <summary>The number belongs to an account with somebody else.</summary>
    public abstract string Taken { get; }
    public abstract string Agreement(string amount, string project, string code);
    public abstract string CashPaid(string amount, string code);
    public abstract string CashReceived(string amount, string code);
    public abstract string Service(string item, string code);
    public abstract string Credential(string code);
    public abstract string NewPin(string code);
    public abstract string NewNumber(string code);

    /// <summary>Another number is about to take its place.</summary>
    public abstract string FormerNumber { get; }
    public abstract string SignIn(string code);
    public abstract string Paused { get; }

    public abstract Letter InvitedMail(string organization, string person, string code);
    public abstract Letter TakenMail(string organization, string person);
    public abstract Letter NewPasswordMail(string code);
    public abstract Letter NewAddressMail(string organization, string code);
    public abstract Letter FormerAddressMail(string organization);

    /// <summary>By mail, that something waits behind the sign-in.</summary>
    public abstract Letter Mail(Notice notice, string organization);

    protected static Exception NoMail(Notice notice) => new System.Diagnostics.UnreachableException($"{notice}");
}
