using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Asks a member to guarantee a part of a loan. The answer is the same if the number is not a member's. DUPLICATE if
/// that member guarantees it already, or a number with the same last three digits has yet to sign.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Phone">The guarantor's phone or card number.</param>
/// <param name="Amount">The most that the guarantor is to pay, up to the loan's amount.</param>
/// <param name="Replaces">After the payout: number of the guarantee whose place it takes, with at most its amount. It
/// begins once it is signed and that one is released.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record NameGuarantor(LoanKey LoanKey, string Phone, Money Amount, int? Replaces = null)
    : Command<LoanSecurity>
{
    protected override async Task<LoanSecurity> RunAsync(Call call) =>
        await LoanSecurity.OfAsync(call, await NameAsync(call, reason: null));

    /// <summary>With its sealed reason it is an admin's proposal, who may know that a number is no member's.</summary>
    internal async Task<LoanView> NameAsync(Call call, string? reason)
    {
        var loan = await call.LoanAsync(LoanKey);
        var contact = await call.Get<UserAccounts>().KnownAsync(Phone, call.Node.CountryOf(call.Tenant))
            ?? throw RefusedError.Invalid("phone", "Give the guarantor's phone or card number.");
        var hint = contact.Value[^3..];
        var member = await call.Get<UserAccounts>().FindAsync(call.Tenant, contact);
        var isNew = !await call.Node.Entities.HasDone(call.IdOf(LoanKey), call.Command);
        if (isNew)
            await RequireNewAsync(call, member, hint);
        var guarantor = loan.Security is null && reason is null ? null : await NoteAsync(call, loan, member);
        if (isNew && reason is not null && guarantor is null)
            throw RefusedError.Invalid("phone", "No member who can guarantee a loan has this number.");
        var name = new GuaranteeCommands.NameGuarantor(
            call.IdOf(LoanKey), call.Command, call.ActorAs(loan.UserDid), guarantor, hint, Amount);
        return await call.ChangeAsync(name with { Replaces = Replaces, Reason = reason });
    }

    // Before a signature only the digits are compared, so that the answer is the same for a stranger's number.
    private async Task RequireNewAsync(Call call, User? member, string hint)
    {
        var guarantors = call.Get<Guarantors>();
        var open = (await guarantors.OfAsync(call.Tenant, LoanKey))!.Guarantees
            .Where(known => known.Status is not (GuaranteeStatus.Withdrawn or GuaranteeStatus.Released)).ToList();
        if (open.Exists(known => known is { Status: GuaranteeStatus.Asked, ContractHash: null } && known.Hint == hint))
            throw Twice(new Refusal(Codes.Duplicate,
                $"A number that ends in {hint} is asked already. Let it sign, or remove it first."));
        if (member is not null && open.Exists(known =>
            (known.ContractHash is not null || known.IsOnPaper) && guarantors.IdOf(call.Tenant, known) == member.Id))
            throw Twice(new Refusal(Codes.Duplicate, "This member guarantees this loan already. Ask another one."));

        static RefusedError Twice(Refusal refusal) => new(refusal with { Field = "phone" });
    }

    private static async Task<string?> NoteAsync(Call call, LoanView loan, User? member)
    {
        var guarantors = call.Get<Guarantors>();
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) ?? throw Borrowers.Erased;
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
