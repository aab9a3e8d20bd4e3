using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Registers;

namespace Growr.Web.Portals.Office;

/// <summary>A page for admins and agents.</summary>
public abstract class OfficePage : PortalPage
{
    internal Currency Currency => Visit.Organization!.Currency;

    internal bool IsAdmin => Visit.May(Act.MoveLoans);

    /// <summary>True for admins and auditors. Agents see only their own borrowers and cash.</summary>
    internal bool SeesAll => Visit.Sees(Act.MoveLoans);

    internal override void Admit() => Visit.Require(Act.ReadLoans, Scope.OwnOrganization, Scope.AssignedBorrowers);

    /// <summary>Confirms a payment that waits, in whichever direction it goes.</summary>
    internal async Task<PaymentView> ConfirmAsync(
        PaymentKey key, string? code, string? proof, DateOnly? on, int? row = null, Money? transferTotal = null)
    {
        var (isReused, account) = (Parts.ReuseTick.IsSet(Visit.Form), Parts.BankAccountChoice.In(Visit.Form));
        return await Visit.DoAsync<PaymentView>((await Visit.AskAsync(new GetPayment(key)))?.Facts.Direction switch
        {
            PaymentDirection.Disbursement =>
                new ConfirmDisbursement(key, code, proof, on, transferTotal, isReused, account),
            PaymentDirection.Repayment => new ConfirmRepayment(key, code, proof),
            _ => new ConfirmReturn(key, code, proof, on, transferTotal, isReused, BankAccount: account),
        }, row);
    }

    internal Task<PaymentView> RepayAsync(
        LoanKey loan, Money amount, PaymentRail rail, string proof, DateOnly on, int? row = null) =>
        Visit.DoAsync(
            new AddRepayment(loan, amount, rail, proof, on, BankAccount: Parts.BankAccountChoice.In(Visit.Form)), row);

    /// <summary>Takes the forms of a payment that the node sends.</summary>
    internal Task<SentMoney> SettlePayoutAsync(SentForm form) => Visit.DoAsync<SentMoney>(form.Kind switch
    {
        "paid" => new SettlePayout(new(form.Key), form.Text("proof"), Reason: form.Optional("reason")),
        "unpaid" => new SettlePayout(new(form.Key), Reason: form.Optional("reason")),
        "seen" => new DismissPayout(new(form.Key), form.Optional("reason")),
        _ => throw form.Unknown,
    });

    /// <summary>What a page says after one of those forms for mobile money.</summary>
    internal string SaidOf(SentMoney sent) => sent is { Doubt: null, Status: PayoutStatus.Paid or PayoutStatus.Failed }
        ? T["What became of the payout is noted."]
        : Visit.Proposed;

    /// <summary>An agent may not look up colleagues.</summary>
    internal async Task<string> StaffNameAsync(ActorId id) => id != Visit.Caller.User && !SeesAll
        ? T["The office"]
        : (id == Visit.Caller.User ? Visit.Me : await Visit.AskAsync(new GetUser(id)))?.Name ?? T["Name erased"];

    /// <summary>Also the node and API keys enter money, and they have no account.</summary>
    internal async Task<string> AuthorAsync(ActorId id) => await Visit.AskAsync(new GetUser(id)) switch
    {
        null => SeesAll ? T["A program"] : T["The office"],
        { Name: "" } => T["Name erased"],
        var person => person.Name,
    };

    /// <summary>None for an agent, who may not list colleagues.</summary>
    internal async Task<List<User>> AgentsAsync()
    {
        var agents = new ListMembers(Type: UserType.OriginatorAgent, Status: UserStatus.Active) { First = 100 };
        return SeesAll
            ? await Lists.AllAsync<User>(async after => await Visit.AskAsync(agents with { After = after }))
            : [];
    }

    /// <summary>Loans with the names of their borrowers and projects.</summary>
    internal Task<List<LoanRow>> RowsAsync(IReadOnlyList<LoanView> loans) => LoanRow.OfAsync(Visit, loans);
}
