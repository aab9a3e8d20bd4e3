using System.Collections.Immutable;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Investing;

namespace Growr.Features.Ledgers;

/// <summary>The ledger of one investor in one project.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Project">Name of the project.</param>
/// <param name="Organization">Name of the lender.</param>
/// <param name="Ledger">The investor's lines, compared with the lender's entries.</param>
public sealed record InvestorLedger(ProjectKey ProjectKey, string Project, string Organization, Ledger Ledger)
{
    /// <summary>ID of the newest signed intent at a lender of this node; null without one.</summary>
    public IntentId? IntentId { get; init; }

    /// <summary>What to send as `intentId` with a line, also for capital without a contract; null for a lender of
    /// another node.</summary>
    public IntentId? LedgerId { get; init; }

    /// <summary>ID of the remote intent; null for a lender of this node.</summary>
    public string? RemoteId { get; init; }

    /// <summary>DID of the lender; null for a lender of this node.</summary>
    public string? OrganizationDid { get; init; }

    /// <summary>Name of the investor; null except for the lender.</summary>
    public string? Investor { get; init; }

    /// <summary>Whether the organization is a sandbox, which moves no real money.</summary>
    public bool IsSandbox { get; init; }

    /// <summary>Where a lender of this node has moved; null if it has not. Its figures are those of that day.
    /// </summary>
    public OrganizationMove? Move { get; init; }

    /// <summary>Your warnings, also those that have ended, oldest first: up to 20 of each kind. Null except in
    /// `ledgers`.</summary>
    public ImmutableArray<WarningPeriod>? WarningHistory { get; init; }

    /// <summary>The ID under which its warnings are kept.</summary>
    internal string InvestmentId { get; init; } = "";

    /// <summary>How the office enters more capital that has no contract; null under a contract.</summary>
    internal UncontractedCapital? WithoutContract { get; init; }

    /// <summary>The caller's, as an investor. With a DID, only those at that lender of another node.</summary>
    internal static async Task<List<InvestorLedger>> OfAsync(Call call, bool network, string? organizationDid = null)
    {
        call.Needs(Scope.ReadOwn);
        if (organizationDid is not null)
            return await call.Get<ILedgersElsewhere>().OfAsync(call.Caller, organizationDid);
        var all = new List<InvestorLedger>();
        var paid = (await Positions.EntriesAsync(call)).Select(one => (one.Lender.Id, one.Key));
        var signed = (await call.Get<IntentDesk>().OwnAsync(call))
            .Where(one => one.Intent.Contract?.Investor is not null).Select(one => (one.Tenant, one.Intent.ProjectKey));
        foreach (var (tenant, project) in paid.Union(signed))
        {
            var ledger = await call.Get<LocalLedgers>().OfAsync(tenant, call.User, project);
            all.Add(ledger with { Move = call.Node.MoveOf(tenant) });
        }
        return network ? [.. all, .. await call.Get<ILedgersElsewhere>().OfAsync(call.Caller)] : all;
    }

    public override string ToString() => $"ledger in {ProjectKey}";
}

internal sealed record UncontractedCapital(ActorId Investor, string? SourceId);

/// <summary>Knows the ledgers of investments on other nodes.</summary>
internal interface ILedgersElsewhere
{
    Task<List<InvestorLedger>> OfAsync(Caller investor, string? organizationDid = null);

    /// <summary>By the last statement that had come at the end of a day; null without one.</summary>
    Task<Earned?> EarnedAsync(Call call, string remoteId, DateOnly day);

    /// <summary>Tells all holders of their new warnings.</summary>
    Task WarnAsync(CancellationToken stop);
}
