using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Loans;

/// <summary>
/// Finds the guarantors of a loan, and the guarantees of a person. Loans name a guarantor only by a text that
/// <see cref="BorrowerTexts"/> has sealed under her own key, so her erasure ends the link.
/// </summary>
internal sealed class Guarantors(
    GrowrNode node, AccountsStore store, UserAccounts users, BorrowerTexts texts, LoanLookup lookup)
{
    /// <summary>The guarantees of a loan as they stand today; null if there is no such loan.</summary>
    public async Task<SecurityView?> OfAsync(TenantId tenant, LoanKey loan) =>
        await OnAsync(tenant, loan, await node.Dates.OfAsync(tenant));

    public Task<SecurityView?> OnAsync(TenantId tenant, LoanKey loan, DateOnly? day) =>
        node.Entities.Query<SecurityView>(new GetSecurity(LendingGateway.IdOf(tenant, loan), day));

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public async Task<GuaranteeView> OfAsync(LoanView loan, int number) =>
        (await OfAsync(loan.OrganizationId, loan.Key))!.Guarantees.FirstOrDefault(found => found.Number == number)
        ?? throw new RefusedError(Guaranteeing.NotFound);

    /// <summary>Null for a number that was not a member's.</summary>
    public ActorId? IdOf(TenantId tenant, GuaranteeView guarantee) =>
        guarantee.Guarantor is { } box ? texts.OwnerOf(tenant, box) : null;

    /// <summary>Null also once she is erased.</summary>
    public async Task<User?> FindAsync(TenantId tenant, GuaranteeView guarantee) =>
        guarantee.Guarantor is { } box && await texts.OpenedAsync(tenant, box) is not null
            ? await users.FindAsync(IdOf(tenant, guarantee)!.Value)
            : null;

    /// <summary>Who has signed for a loan and not withdrawn, even if another offer needs her signature again.</summary>
    public async Task<List<User>> BoundAsync(LoanView loan)
    {
        var people = await Task.WhenAll((await OfAsync(loan.OrganizationId, loan.Key))!.Guarantees
            .Where(guarantee => guarantee is { ContractHash: not null, Status: not GuaranteeStatus.Withdrawn })
            .Select(guarantee => FindAsync(loan.OrganizationId, guarantee)));
        return [.. people.OfType<User>()];
    }

    /// <summary>Who pays or gets some money of a loan: the guarantor of this number, or else the borrower.</summary>
    public async Task<User?> PersonAsync(LoanView loan, int? guarantee) => guarantee is { } number
        ? await FindAsync(loan.OrganizationId, await OfAsync(loan, number))
        : await lookup.BorrowerOfAsync(loan.OrganizationId, loan);

    /// <summary>
    /// Notes that a person takes part in the guarantees of a loan. It runs before the loan hears of them, so no crash
    /// leaves a guarantee that her limit or her erasure would miss.
    /// </summary>
    /// <returns>How that loan names her; null if her record is erased.</returns>
    public async Task<string?> NoteAsync(TenantId tenant, ActorId person, LoanKey loan)
    {
        using var names = await node.Wallets.NamesAsync(WalletGateway.IdOf(tenant, person));
        if (names is null)
            return null;
        await store.WriteAsync(new Sql(Insert, person.Value, texts.Seal(tenant, Index, person, names, loan.Value),
            tenant.Value));
        return texts.Seal(tenant, loan, person, names, "guarantor");
    }

    /// <summary>The guarantees that a person was asked for, newest loan first.</summary>
    public async Task<List<GivenGuarantee>> GivenAsync(TenantId tenant, ActorId person) =>
        await GivenAsync(person, await LoansAsync(tenant, person));

    /// <summary>The guarantees of all members, one member after the other.</summary>
    public async IAsyncEnumerable<(ActorId Guarantor, GivenGuarantee Given)> AllAsync(TenantId tenant)
    {
        var people = await store.ReadAsync(new(SelectPeople, tenant.Value), row => new ActorId(row.GetString(0)));
        foreach (var person in people)
            foreach (var given in await GivenAsync(tenant, person))
                yield return (person, given);
    }

    /// <summary>Why no new loan or guarantee of a person can begin; null if they can.</summary>
    public async Task<GuaranteeDebt?> DebtAsync(TenantId tenant, ActorId person)
    {
        if (await LoansAsync(tenant, person) is not [_, ..] loans)
            return null;
        if ((await BorrowedAsync(person, loans)).Exists(loan => loan.OwedToGuarantors().IsPositive))
            return GuaranteeDebt.ToGuarantors;
        var today = await node.TodayAsync(tenant);
        return (await GivenAsync(person, loans)).Exists(given => given.IsUnpaidOn(today))
            ? GuaranteeDebt.UnpaidDemand
            : null;
    }

    /// <summary>Whether a loan of the person is in default or lost, or money is owed for a guarantee.</summary>
    public async Task<bool> IsInDefaultAsync(TenantId tenant, ActorId person) =>
        await DebtAsync(tenant, person) is not null
        || (await lookup.LoansOfAsync(tenant, person)).Any(own =>
            own is { Status: LoanStatus.Defaulted }
                or { Status: LoanStatus.WrittenOff, OutstandingAmount.IsPositive: true });

    /// <summary>Why a loan must wait: somebody who has signed for it could not sign today. Null if all could.</summary>
    /// <remarks>It tells of the guarantor's affairs, so the borrower and agents must not read it.</remarks>
    public async Task<Refusal?> LapseAsync(LoanView loan)
    {
        if (loan is not { Security: not null, Status: LoanStatus.Draft or LoanStatus.Approved, MisenteredPayout: null })
            return null;
        foreach (var guarantee in await SignedAsync(loan))
            if (await StandingFaultAsync(new(loan, guarantee)) is { } fault)
                return fault;
        return null;
    }

    /// <summary>Once a payout is ordered, its guarantees take their room for good.</summary>
    public async Task UseRoomAsync(LoanView loan)
    {
        foreach (var guarantee in loan.Security is null ? [] : await SignedAsync(loan))
            foreach (var room in Rooms)
                await room.UseAsync(IdOf(loan.OrganizationId, guarantee)!.Value, new(loan, guarantee));
    }

    /// <summary>What the office holds for a borrower serves the guarantors of any of her loans first.</summary>
    public async Task<Refusal?> ClaimsFaultAsync(LoanView loan) =>
        await lookup.BorrowerOfAsync(loan.OrganizationId, loan) is { } borrower
        && await DebtAsync(loan.OrganizationId, borrower.Id) == GuaranteeDebt.ToGuarantors
            ? Demanding.OwesGuarantor
            : null;

    /// <exception cref="RefusedError">As in <see cref="ClaimsFaultAsync"/>.</exception>
    public async Task RequireNoClaimsAsync(LoanView loan)
    {
        if (await ClaimsFaultAsync(loan) is { } fault)
            throw new RefusedError(fault);
    }

    /// <summary>Whether a guarantee of the person could still bind her, or money is owed for one either way.</summary>
    public async Task<bool> IsAnyOpenAsync(TenantId tenant, ActorId person)
    {
        var loans = await LoansAsync(tenant, person);
        return (await BorrowedAsync(person, loans)).Exists(loan => loan.GuarantorClaims is not null)
            || (await GivenAsync(person, loans)).Exists(given => given.IsBinding || given.HasMoney
                || (given.IsOnRecord && given.Guarantee.RevivesUntil > node.Now));
    }

    // They are found late, because they ask this class for a member's guarantees.
    private IEnumerable<IGuaranteeRoom> Rooms => node.Get<IEnumerable<IGuaranteeRoom>>();

    private async Task<IEnumerable<GuaranteeView>> SignedAsync(LoanView loan) =>
        (await OfAsync(loan.OrganizationId, loan.Key))!.Guarantees.Where(one => one.Status == GuaranteeStatus.Signed);

    private async Task<Refusal?> StandingFaultAsync(GivenGuarantee given)
    {
        var tenant = given.Loan.OrganizationId;
        var number = given.Guarantee.Number;
        var person = await FindAsync(tenant, given.Guarantee);
        if (person is not { Status: UserStatus.Active or UserStatus.Blocked, IsRestricted: false }
            || await IsInDefaultAsync(tenant, person.Id))
            return new(Codes.IllegalState,
                $"Guarantor {number} can no longer stand for this loan. Remove that guarantor.");
        if (person.Status == UserStatus.Blocked)
            return new(Codes.IllegalState, $"Guarantor {number} is blocked. Unblock or remove that guarantor.");
        foreach (var room in Rooms)
            if (!await room.FitsAsync(person.Id, given))
                return new(Codes.IllegalState,
                    $"Guarantor {number} is above their limit or pledge. Have it raised, or remove that guarantor.");
        return null;
    }

    private async Task<List<LoanView>> LoansAsync(TenantId tenant, ActorId person)
    {
        var boxes = await store.ReadAsync(new(Select, person.Value), row => row.GetString(0));
        if (boxes is [])
            return [];
        var keys = await Task.WhenAll(boxes.Select(box => texts.OpenedAsync(tenant, box)));
        var today = await node.Dates.OfAsync(tenant);
        var loans = await Task.WhenAll(
            keys.OfType<string>().Distinct().Select(key => node.Lending.Find(tenant, new(key), today)));
        return [.. loans.OfType<LoanView>().OrderByDescending(loan => loan.AppliedOn).ThenBy(loan => loan.Key.Value)];
    }

    private async Task<List<LoanView>> BorrowedAsync(ActorId person, List<LoanView> loans)
    {
        using var names = loans is [{ OrganizationId: var tenant }, ..]
            ? await node.Wallets.NamesAsync(WalletGateway.IdOf(tenant, person))
            : null;
        return loans.FindAll(loan => names?.In(loan.ProjectKey) == loan.UserDid);
    }

    private async Task<List<GivenGuarantee>> GivenAsync(ActorId person, List<LoanView> loans)
    {
        var given = new List<GivenGuarantee>();
        foreach (var loan in loans)
            foreach (var guarantee in (await OfAsync(loan.OrganizationId, loan.Key))!.Guarantees)
                if (IdOf(loan.OrganizationId, guarantee) == person)
                    given.Add(new(loan, guarantee));
        return given;
    }

    // It takes the place of a loan's key in the sealed rows, which must not show their loans.
    private static readonly LoanKey Index = new("guarantees");

    private const string Insert =
        """INSERT INTO guarantee_loans ("UserId", "Loan", "TenantId") VALUES (@p1, @p2, @p3) ON CONFLICT DO NOTHING""";

    private const string Select = """SELECT "Loan" FROM guarantee_loans WHERE "UserId" = @p1""";

    private const string SelectPeople =
        """SELECT DISTINCT "UserId" FROM guarantee_loans WHERE "TenantId" = @p1 ORDER BY 1""";
}

internal sealed record GivenGuarantee(LoanView Loan, GuaranteeView Guarantee)
{
    public bool IsBinding => !Guarantee.IsOnPaper
        && Guarantee.Status is GuaranteeStatus.Unconfirmed or GuaranteeStatus.Signed or GuaranteeStatus.Running;

    /// <summary>Whether it counts in her history, and for the retention of her file.</summary>
    public bool IsOnRecord => !Guarantee.IsOnPaper
        && Guarantee.Status is GuaranteeStatus.Running or GuaranteeStatus.Ended or GuaranteeStatus.Released;

    public bool IsUnpaidOn(DateOnly day) => IsOnRecord && Guarantee.Figures.IsUnpaidOn(day);

    public bool HasMoney => Guarantee.Figures.Claim.IsPositive || (IsOnRecord && Guarantee.Figures.Due.IsPositive);
}

internal static class GuaranteeDues
{
    /// <summary>No code asks a guarantor for more than is due.</summary>
    public static RefusedError? RefusalOf(this GuaranteeView guarantee, Money amount) =>
        guarantee.Figures.Payable switch
        {
            { IsZero: true } => new(Demanding.NothingDue),
            var most when amount.Currency != most.Currency || !amount.IsPositive || amount > most =>
                RefusedError.Invalid("amount", $"Give an amount above zero, up to {most}."),
            _ => null,
        };
}
