using Growr.Actors.Identity.Record;

namespace Growr.Features.Loans;

internal static class TypedReasons
{
    /// <summary>A typed reason as commands about a loan and its payments take it.</summary>
    /// <exception cref="RefusedError">VALIDATION: it is empty or too long. NOT_FOUND: no such loan.</exception>
    public static async Task<string> ReasonAsync(this Call call, LoanKey loan, string reason)
    {
        var (found, words) = (await call.LoanAsync(loan), Input.Words(reason));
        if (await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, found) is not { } borrower)
            return words;
        using var names = await call.Node.Wallets.NamesAsync(WalletGateway.IdOf(call.Tenant, borrower.Id));
        return names is null ? words : call.Get<BorrowerTexts>().Seal(call.Tenant, loan, borrower.Id, names, words);
    }
}
