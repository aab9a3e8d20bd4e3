using Growr.Actors.Funding;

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

    /// <summary>The caller's, oldest first.</summary>
    /// <param name="call">The investor's.</param>
    /// <param name="network">True to include those on other nodes.</param>
    /// <param name="reversed">True for the payments that got a receipt and no longer count, instead.</param>
    public static async Task<List<CapitalFlow>> OfAsync(Call call, bool network, bool reversed = false)
    {
        call.Needs(Actors.Tenancy.Scope.ReadOwn);
        var here =
            from project in await Positions.EntriesAsync(call)
            from entry in project.Entries
            where IsListed(entry.Status, entry.Receipt, reversed)
            let row = entry.Row
            select new CapitalFlow(row.Key, row.ValueDate, project.Lender.Name, project.Key, row.Kind,
                row.PaymentType == FundingDirection.Incoming ? -row.Amount : row.Amount, project.Lender.IsSandbox);
        var elsewhere = await Holdings.OfAsync(call, network);
        return [.. here.Concat(reversed ? elsewhere.Reversed : elsewhere.Flows).OrderBy(flow => flow.On)];
    }

    public static bool IsListed(FundingRowStatus status, string? receipt, bool reversed) =>
        reversed ? status == FundingRowStatus.Reverted && receipt is not null : status == FundingRowStatus.Confirmed;
}
