namespace Growr.Features.Core;

/// <summary>How many requests a second the node takes from one address and from one user; 0 for no limit.</summary>
internal sealed record RequestRates(int OfAddress, int OfUser);
