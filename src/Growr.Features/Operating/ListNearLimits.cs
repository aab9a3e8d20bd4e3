using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>
/// The limits of which 80 % or more are used, each kind once: for an admin those of the organization, and for an
/// operator those of the node. Investors find theirs among the warnings of a `ledger`.
/// </summary>
[Named("nearLimits"), Needs(Act.ReadOrganization), Costly]
internal sealed record ListNearLimits : Query<IReadOnlyList<NearLimit>>
{
    protected override async Task<IReadOnlyList<NearLimit>> RunAsync(Call call)
    {
        var readings = new List<LimitReading>();
        foreach (var gauge in call.All<ILimitGauge>())
            readings.AddRange(call.Caller.Role switch
            {
                Role.NodeOperator => await gauge.OfNodeAsync(),
                Role.OriginatorAdmin => await gauge.OfAsync(call.Organization),
                _ => [],
            });
        return
        [
            .. readings.Where(reading => reading.Fullness.IsNearLimit)
                .OrderByDescending(reading => reading.Fullness.Percent).DistinctBy(reading => reading.Kind)
                .Select(reading => new NearLimit(reading.Kind, reading.Fullness.Percent, reading.NodeDid)),
        ];
    }
}

/// <summary>A limit that is nearly reached.</summary>
/// <param name="Kind">What it limits.</param>
/// <param name="Percent">How much of it is used, from 80 to 100.</param>
/// <param name="NodeDid">DID of the other node that uses it; null if it is not about one node.</param>
internal sealed record NearLimit(LimitKind Kind, int Percent, string? NodeDid);

/// <summary>What a limit counts.</summary>
internal enum LimitKind
{
    /// <summary>The holidays in the organization's calendar.</summary>
    Holidays,

    /// <summary>What the organization stores, against its quota.</summary>
    StoredBytes,

    /// <summary>The organization's text messages of this month, against its quota.</summary>
    Texts,

    /// <summary>The organization's public projects and months. Beyond the limit, other nodes hide it.</summary>
    PublicRows,

    /// <summary>What this node has copied of other lenders' projects and months.</summary>
    LenderCopies,

    /// <summary>The books that this mirror keeps, in all or for one organization.</summary>
    MirrorSpace,
}
