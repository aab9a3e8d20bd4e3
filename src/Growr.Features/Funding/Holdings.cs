using System.Security.Cryptography;
using System.Text;
using Growr.Features.Accounts;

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
        areWanted ? await call.Get<IHoldingsElsewhere>().OfAsync(call.Caller) : new();

    /// <summary>Whose they are: the legal name of the caller's fund or profile, or else the caller's name.</summary>
    public static async Task<string> HolderNameAsync(Call call)
    {
        if (call.Caller.IsOfFund)
            return call.Organization.LegalName;
        var person = (await call.Get<UserAccounts>().FindAsync(call.User))!;
        return person.InvestorProfile?.LegalName ?? person.Name;
    }

    /// <summary>The key of a row in a list. Another node can use the same keys, and long ones.</summary>
    public static string KeyAt(string organizationDid, string key) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{organizationDid}/{key}")));
}

/// <summary>Knows the investments on other nodes.</summary>
internal interface IHoldingsElsewhere
{
    Task<Holdings> OfAsync(Caller investor);

    /// <summary>Whether a person has a contract or capital there.</summary>
    Task<bool> BindAsync(ActorId investor);

    /// <summary>The sums of the loans of a project, while the investor's capital is in it.</summary>
    Task<FundedLoanSums?> LoanSumsAsync(Caller investor, string organizationDid, ProjectKey project);

    /// <summary>Those loans, from this node's copy.</summary>
    Task<List<FundedLoan>> LoansAsync(Caller investor, string organizationDid, ProjectKey project);

    /// <summary>How a project keeps its terms, as this node judges it.</summary>
    Task<ProjectHealth?> HealthAsync(Caller investor, string organizationDid, ProjectKey project);
}
