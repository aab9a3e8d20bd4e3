using Growr.Actors.Investing;
using Growr.Actors.Projects;

namespace Growr.Features.Projects;

/// <summary>Capital goes only to a Rootstock address in which a typing error would show.</summary>
internal static class AddressChecksum
{
    /// <exception cref="RefusedError">VALIDATION: the address has no checksum.</exception>
    public static void Require(FundingSource source, string? address, string field)
    {
        if (source.NetworkName == FundingNetwork.Rootstock
            && RootstockAddress.RefusalWithoutChecksum(address?.Trim() ?? "", field) is { } refusal)
            throw new RefusedError(refusal);
    }
}
