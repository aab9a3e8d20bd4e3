using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// For a guarantor whose signature is awaited: the paper to sign. Otherwise the last one that was signed, with its
/// signatures; null if there is none.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee.</param>
[Named("guaranteePaper"), Needs(Act.ReadLoans)]
internal sealed record GetGuaranteePaper(LoanKey LoanKey, int Number) : Query<DocumentView?>
{
    protected override async Task<DocumentView?> RunAsync(Call call)
    {
        var given = await call.GuaranteeAsync(LoanKey, Number);
        if (given.Guarantee.ToSign is null || !call.IsGuarantorOf(given))
            return given.Guarantee.ContractHash is { } hash && call.Node.Documents.Find(call.Tenant, hash) is { } kept
                ? DocumentView.Of(kept)
                : null;
        using var keys = await GuaranteePaper.KeysAsync(call, LoanKey.Value);
        var person = (await call.Get<UserAccounts>().FindAsync(call.User))!;
        return DocumentView.Of(GuaranteePaper.Of(call, person, new Ed25519Signer(keys), given));
    }
}
