namespace Growr.Features.Core.Store;

/// <summary>A row with columns that are encrypted with the data key of its organization.</summary>
internal interface ISealedRow
{
    string Id { get; }

    string TenantId { get; }
}
