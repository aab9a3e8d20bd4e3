using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>The most that a member may stand for in all guarantees together.</summary>
/// <param name="Amount">The limit; null for none.</param>
/// <param name="IsOwn">True if it was set for this member, and is not the organization's default.</param>
/// <param name="Free">What is left of it after the member's `exposure`s; null without a limit or a member.</param>
internal sealed record GuaranteeLimit(Money? Amount, bool IsOwn, Money? Free)
{
    /// <summary>For a new loan, what is free without that loan and the one that it settles.</summary>
    public static async Task<GuaranteeLimit> OfAsync(Call call, ActorId? member, LoanView? loan = null)
    {
        var row = await call.Get<AccountsStore>().DoAsync(async db =>
            await db.FindAsync<GuaranteeLimitRow>(call.Tenant.Value, member?.Value ?? "")
            ?? await db.FindAsync<GuaranteeLimitRow>(call.Tenant.Value, ""));
        if (row?.Amount() is not { } limit || member is null)
            return new(row?.Amount(), IsOwn: false, Free: null);
        var used = (await call.Get<Guarantors>().GivenAsync(call.Tenant, member.Value))
            .Where(given => given.IsBinding && given.Loan.ContractAmount.Currency == limit.Currency
                && given.Loan.Key != loan?.Key && given.Loan.Key != loan?.Settles?.LoanKey)
            .Aggregate(Money.Zero(limit.Currency), (sum, given) => sum + given.Guarantee.Figures.Exposure);
        return new(limit, row.UserId != "", limit - Money.Min(limit, used));
    }
}

/// <summary>The limit on a member's guarantees.</summary>
/// <param name="UserId">For admins and auditors: the member, or null for the organization's default. Members get their
/// own.</param>
[Named("guaranteeLimit"), Needs(Act.ReadLoans), ForKeys(ApiRight.ManageMembers)]
internal sealed record GetGuaranteeLimit(ActorId? UserId = null) : Query<GuaranteeLimit>
{
    protected override async Task<GuaranteeLimit> RunAsync(Call call)
    {
        call.Needs(Scope.Self, Scope.OwnOrganization);
        return await GuaranteeLimit.OfAsync(call,
            call.Scope == Scope.Self ? call.User : UserId is { } id ? (await call.MemberAsync(id)).Id : null);
    }
}

internal static class GuaranteeMembers
{
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<User> MemberAsync(this Call call, ActorId id) =>
        await call.Get<UserAccounts>().FindAsync(id)
            is { Type: UserType.Borrower, Status: not UserStatus.Erased } member && member.Tenant == call.Tenant
            ? member
            : throw RefusedError.NotFound("No such borrower.");
}
