using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

internal static class GuarantorChecks
{
    /// <summary>Why a member cannot guarantee a loan, by the guarantee of this number or a new one; null if she can.
    /// </summary>
    public static async Task<Refusal?> FaultAsync(Call call, User person, LoanView loan, int? number)
    {
        var identities = call.Get<Identities>();
        var guarantors = call.Get<Guarantors>();
        var lookup = call.Get<LoanLookup>();
        var marks = new IdentityMarks(await identities.OfAsync(person.Id));
        HashSet<ActorId?> own = [person.Id, .. await identities.OthersAsync(person.Id, marks.OfSamePerson)];
        if (own.Contains((await lookup.BorrowerOfAsync(call.Tenant, loan))?.Id))
            return new(Codes.NotEligible, "Nobody can guarantee their own loan.");
        if ((await guarantors.OfAsync(call.Tenant, loan.Key))!.Guarantees.Any(other => other.Number != number
            && new GivenGuarantee(loan, other).IsBinding && own.Contains(guarantors.IdOf(call.Tenant, other))))
            return new(Codes.Duplicate, "You have already signed a guarantee for this loan.");
        if (person.IsRestricted)
            return new(Codes.NotEligible, "You have asked to be erased, so no new guarantee can begin.");
        return await guarantors.IsInDefaultAsync(call.Tenant, person.Id)
            ? new(Codes.NotEligible, "You cannot guarantee a loan while a loan or guarantee of yours is unpaid.")
            : null;
    }
}
