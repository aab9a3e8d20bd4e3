using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Tenancy;

/// <summary>One admin could otherwise post stolen cash to an account whose statement nobody ever sees.</summary>
internal sealed class BankAccountProposal() : ProposalKind<ItemChange>(ApprovalRule.ChangingCashBook)
{
    public static readonly BankAccountProposal Kind = new();

    public override string Name => "ChangingBankAccount";

    public override Task<bool> NeedsApprovalAsync(Call call, ItemChange change) =>
        Task.FromResult(call.Organization.BankAccounts is not null);

    public override async Task CheckAsync(Call call, ItemChange change)
    {
        if (OfficeLists.FaultOf(call.Organization, CommandOf(call, change)) is { } fault)
            throw new RefusedError(fault);
        if (change is not { IsClosed: true, Number: { } number })
            return;
        var left = await call.Get<IMoneyAccounts>().BalanceAsync(
            call, LedgerAccount.Of(PaymentRail.Bank, number), call.Organization.Currency, await call.TodayAsync());
        if (!left.IsZero)
            throw RefusedError.Invalid("isClosed", $"This account has a balance of {left}. First enter the transfer "
                + $"that empties it.");
    }

    public override Task<ProposalText> DescribeAsync(Call call, Words T, ItemChange change) =>
        Task.FromResult(new ProposalText(
            call.Organization.BankList().Find(change.Number) is not { } known
                ? T["Add the bank account {0}", change.Name]
            : change.IsClosed ? T["Close the bank account {0}", known.Name]
            : T["Keep the bank account {0} open under the name {1}", known.Name, change.Name],
            T["Agree only if you have seen a statement of this account."]));

    public override Task CarryOutAsync(Call call, Agreed<ItemChange> agreed)
    {
        call.Change(call.Tenant, CommandOf(call, agreed.Change));
        return Task.CompletedTask;
    }

    private static OrganizationChange.SaveBankAccount CommandOf(Call call, ItemChange change) =>
        new(change) { Command = call.Command };
}
