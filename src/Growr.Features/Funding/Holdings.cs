using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Funding;

/// <summary>What an investor of this node has on other nodes, as their lenders last stated it.</summary>
internal sealed class Holdings
{
    public List<Position> Positions { get; } = [];

    public List<CapitalFlow> Flows { get; } = [];

    public List<CapitalFlow> Reversed { get; } = [];

    public List<ProjectReturn> Returns { get; } = [];

    /// <summary>The caller's, or none if they are not wanted.</summary>
    public static async Task<Holdings> OfAsync(Call call, bool areWanted) =>
        areWanted ? await call.Get<IHoldingsElsewhere>().OfAsync(call.User) : new();

    /// <summary>The key of a row in a list. Another node can use the same keys, and long ones.</summary>
    public static string KeyAt(string organizationDid, string key) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{organizationDid}/{key}")));
}

/// <summary>Knows the investments on other nodes.</summary>
internal interface IHoldingsElsewhere
{
    Task<Holdings> OfAsync(ActorId investor);

    /// <summary>Whether an investor has a contract or capital there.</summary>
    Task<bool> BindAsync(ActorId investor);

    /// <summary>The sums of the loans of a project, while the investor's capital is in it.</summary>
    Task<FundedLoanSums?> LoanSumsAsync(ActorId investor, string organizationDid, ProjectKey project);
}
