namespace Growr.Features.Funding;

/// <summary>A signed receipt for capital. Anybody can check it with the organization's DID.</summary>
/// <param name="FundingKey">Key of the entry that it is for.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Organization">Name of the organization that signed it.</param>
/// <param name="Receipt">The receipt, a compact JWS of type growr-receipt+jwt.</param>
internal sealed record ReceiptView(FundingKey FundingKey, ProjectKey ProjectKey, string Organization, string Receipt);
