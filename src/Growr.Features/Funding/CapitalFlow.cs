using Growr.Actors.Funding;
using Growr.Features.Registers;

namespace Growr.Features.Funding;

/// <summary>Money that went between you and a project.</summary>
/// <param name="Key">Key of the entry; `getReceipt` has the receipt of what you paid in.</param>
/// <param name="On">The day from which the money counts.</param>
/// <param name="Organization">Name of the organization.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Kind">What the money is.</param>
/// <param name="Amount">Below zero for what you paid in, above zero for what you received.</param>
/// <param name="IsSandbox">Whether the organization is a sandbox, which moves no real money.</param>
internal sealed record CapitalFlow(
    FundingKey Key, DateOnly On, string Organization, ProjectKey ProjectKey, FundingKind Kind, Money Amount,
    bool IsSandbox)
{
    /// <summary>DID of the lender; null for a lender of this node.</summary>
    public string? OrganizationDid { get; init; }

    /// <summary>When the lender last sent a statement; null for a lender of this node.</summary>
    public DateTimeOffset? HeardAt { get; init; }

    /// <summary>The caller's, oldest first, if wanted with those on other nodes.</summary>
    public static async Task<List<CapitalFlow>> OfAsync(Call call, bool network) =>
        [.. Of(call).Concat((await Holdings.OfAsync(call, network)).Flows).OrderBy(flow => flow.On)];

    /// <summary>The caller's on this node, oldest first.</summary>
    public static List<CapitalFlow> Of(Call call)
    {
        call.Needs(Actors.Tenancy.Scope.ReadOwn);
        return
        [
            .. from one in Positions.Rows(call)
               where one.Row.Text("status") == "CONFIRMED"
               let amount = Money.Parse(one.Row.Text("amount"), Currency.Parse(one.Row.Text("currency")))
               orderby one.Row.Day("valueDate")
               select new CapitalFlow(
                   new(one.Row.Text("key")), one.Row.Day("valueDate"), one.Lender.Name, new(one.Row.Text("projectKey")),
                   one.Row.Code<FundingKind>("kind"), one.Row.Text("paymentType") == "INCOMING" ? -amount : amount,
                   one.Lender.IsSandbox),
        ];
    }
}
