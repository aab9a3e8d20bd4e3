namespace Growr.Features.Accounts;

/// <summary>Knows why a feature still needs a person whom <c>EraseUser</c> is to erase.</summary>
internal interface IErasureGuard
{
    /// <summary>Runs before anything is erased. A borrower can no longer begin a loan by then.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE: something has to be settled first.</exception>
    Task RequireErasableAsync(Call call, User person);
}
