namespace Growr.Features.Payments;

/// <summary>Knows whether an agent holds more cash than the organization allows.</summary>
internal interface ICashLimit
{
    /// <exception cref="RefusedError">LIMIT_EXCEEDED: the caller must not take more cash.</exception>
    Task RequireRoomAsync(Call call);
}
