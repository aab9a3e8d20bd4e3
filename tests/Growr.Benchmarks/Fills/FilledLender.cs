using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;

namespace Growr.Benchmarks.Fills;

/// <summary>
/// An organization of a fill. Its people have numbers: first one borrower for each loan, then applicants, then agents.
/// All that a client must know of them follows from their numbers.
/// </summary>
/// <param name="Tenant">Its ID.</param>
/// <param name="Loans">All are being repaid.</param>
/// <param name="Applicants">Members who are signed in and have no loan.</param>
/// <param name="IsNeighbour">True for the organization in which a node is warmed up.</param>
/// <param name="Secret">From which IDs and tokens follow.</param>
internal sealed record FilledLender(TenantId Tenant, int Loans, int Applicants, bool IsNeighbour, string Secret)
{
    public const int Agents = 16;

    /// <inheritdoc cref="Fill.Years"/>
    public int Years { get; init; }

    /// <inheritdoc cref="Fill.EndedEach"/>
    public int EndedEach { get; init; }

    public int AllLoans => Loans * (1 + EndedEach);

    public int Members => Loans + Applicants;

    public int Projects => IsNeighbour ? 32 : 2;

    public ProjectKey Project(int number) => new(IdOf("project", number));

    /// <summary>A neighbour's projects stay small. Otherwise 49 of 50 loans, and all applicants, share one.</summary>
    public ProjectKey ProjectOf(int member) =>
        Project(IsNeighbour ? member % Projects : member < Loans && member % 50 == 49 ? 1 : 0);

    public LoanKey LoanOf(int member) => new(IdOf("loan", member));

    public ActorId UserOf(int person) => new(IdOf("user", person));

    public int AgentOf(int member) => Members + member % Agents;

    public string PhoneOf(int person) => $"+2547{(IsNeighbour ? 2 : 1)}{person:D7}";

    /// <summary>The first refresh token of an applicant or an agent.</summary>
    public SessionToken TokenOf(int person) =>
        SessionToken.Of(SessionGateway.IdOf(Tenant, IdOf("session", person)), Hash("token", person));

    /// <summary>Five persons share a family name, in an organization of any size.</summary>
    public static string NameOf(int person) => $"{GivenNames[person % GivenNames.Length]} {FamilyOf(person)}";

    public static string FamilyOf(int person)
    {
        var name = string.Concat($"{person / 5:x4}".Reverse().Select(one => Syllables[Convert.ToInt32($"{one}", 16)]));
        return char.ToUpperInvariant(name[0]) + name[1..];
    }

    private string IdOf(string kind, int number) => $"{new Guid(Hash(kind, number)[..16])}";

    private byte[] Hash(string kind, int number) =>
        SHA256.HashData(Encoding.UTF8.GetBytes($"{Secret} {kind} {number}"));

    private static readonly string[] GivenNames =
        "Achieng Barasa Chebet Dalmas Esther Farida Gitau Halima Imani Juma Kendi Lulu Mosi".Split(' ');

    private static readonly string[] Syllables = "ba chi de fu ga ji ko lu ma nde pe ri so tu wa zi".Split(' ');
}
