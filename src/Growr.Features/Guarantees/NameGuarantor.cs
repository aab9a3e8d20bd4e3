using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Asks a member to guarantee a part of a loan. The answer is the same if the number is not a member's.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Phone">The guarantor's phone or card number.</param>
/// <param name="Amount">The most that the guarantor is to pay, up to the loan's amount.</param>
/// <param name="Replaces">After the payout, while nothing is late: number of the guarantee whose place it takes, with
/// at most its amount. It begins once it is signed and that one is released.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record NameGuarantor(LoanKey LoanKey, string Phone, Money Amount, int? Replaces = null)
    : Command<LoanSecurity>
{
    protected override async Task<LoanSecurity> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(LoanKey);
        var contact = await call.Get<UserAccounts>().KnownAsync(Phone, call.Node.CountryOf(call.Tenant))
            ?? throw RefusedError.Invalid("phone", "Give the guarantor's phone or card number.");
        var guarantor = loan.Security is null ? null : await NoteAsync(call, loan, contact);
        var name = new GuaranteeCommands.NameGuarantor(
            call.IdOf(LoanKey), call.Command, call.ActorAs(loan.UserDid), guarantor, contact.Value[^3..], Amount);
        return await LoanSecurity.OfAsync(call, await call.ChangeAsync(name with { Replaces = Replaces }));
    }

    private static async Task<string?> NoteAsync(Call call, LoanView loan, Contact contact)
    {
        var guarantors = call.Get<Guarantors>();
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) ?? throw Borrowers.Erased;
        var member = await call.Get<UserAccounts>().FindAsync(call.Tenant, contact);
        if (member?.Id == borrower.Id)
            throw RefusedError.Invalid("phone", "Nobody can guarantee their own loan.");
        await guarantors.NoteAsync(call.Tenant, borrower.Id, loan.Key);
        // A member from a list can sign once she has registered.
        if (member is not { Type: UserType.Borrower, IsRestricted: false }
            || member is not ({ Status: UserStatus.Active } or { Status: UserStatus.Invited, Membership: not null }))
            return null;
        await call.Node.Wallets.EnsureAsync(
            WalletGateway.IdOf(call.Tenant, member.Id), new($"begin:{member.Id}"), member.Id);
        return await guarantors.NoteAsync(call.Tenant, member.Id, loan.Key);
    }
}
