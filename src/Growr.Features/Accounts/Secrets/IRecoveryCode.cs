namespace Growr.Features.Accounts;

/// <summary>A code that <c>growr operator recover</c> has made, good once and for an hour.</summary>
internal interface IRecoveryCode
{
    bool IsRight(string code);

    /// <summary>Uses a code up.</summary>
    /// <returns>False when it is none, or somebody else was quicker.</returns>
    Task<bool> TakeAsync(string code);
}
