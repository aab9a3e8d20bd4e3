namespace Growr.Features.Integrations;

/// <summary>Knows whose the investments on other nodes are. Their events are stored under no organization.</summary>
internal interface IFundInvestments
{
    Task<bool> BelongsAsync(EntityId investment, TenantId fund);
}
