using System.Globalization;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Core.Wording;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Payments;

namespace Growr.Web.Portals;

/// <summary>Takes the forms of <see cref="Parts.Guarantors"/> and <see cref="Parts.CollateralList"/>.</summary>
internal sealed class GuarantorForms(Visit visit, LoanView loan, SentForm form)
{
    /// <returns>Null for a form of another kind.</returns>
    public Task? Take() => form.Kind switch
    {
        "nameGuarantor" => DoAsync(new NameGuarantor(loan.Key, form.Text("phone"), Amount),
            T["If this number is a member's, that member can sign now. Tell them."]),
        "proposeGuarantor" => ProposeGuarantorAsync(replaces: null),
        "replaceGuarantor" => ProposeGuarantorAsync(Number),
        "takePledges" => DoAsync(new TakePledges(loan.Key), T["The loan is spread over the pledges."]),
        "confirmClaimEnd" when form.Text("asked") is not null =>
            DoAsync(new ConfirmGuarantee(loan.Key, Number, Amount), T["The guarantor has given up the claim."]),
        "keepClaim" => DoAsync(new WithdrawGuarantee(loan.Key, Number), T["The guarantor keeps the claim."]),
        "removeGuarantor" => DoAsync(new WithdrawGuarantee(loan.Key, Number), T["The guarantee is withdrawn."]),
        "confirmGuarantee" when form.Text("asked") is not null =>
            DoAsync(new ConfirmGuarantee(loan.Key, Number), T["The guarantee is signed."]),
        "told" => DoAsync(new NoteGuarantorTold(loan.Key, Number, form.Choice<GuarantorNews>("news")),
            T["It is noted that the guarantor was told today."]),
        "demand" => DoAsync(new DemandGuarantees(loan.Key, form.Text("reason")), visit.Proposed),
        "release" => DoAsync(
            new ReleaseGuarantor(loan.Key, Number, form.Text("reason"), form["writesOff"] == "yes" ? Amount : null),
            visit.Proposed),
        "guarantorCash" => DoAsync(
            new RequestPaymentCode(loan.Key, Amount, Guarantee: Number),
            T["Now ask the guarantor for the code."]),
        "addCollateral" => DoAsync(new AddCollateral(loan.Key, form.Choice<CollateralKind>("kind"),
            form.Text("identifier"), form.Amount("value", loan.ContractAmount.Currency), form.Day("valuedOn"),
            form.Percent("cover"), form["isAnotherItem"] == "yes"), T["The item is pledged."]),
        "proposeItem" => ProposeItemAsync(replaces: null),
        "replaceItem" => ProposeItemAsync(Number),
        "itemsDiffer" => DoAsync(new ConfirmItemsDiffer(loan.Key, Number), T["It is noted that the items differ."]),
        "handBack" => HandBackAsync(),
        "releaseItem" => DoAsync(new ReleaseCollateral(loan.Key, Number, form.Text("reason")), visit.Proposed),
        "sellItem" => DoAsync(
            new ReleaseCollateral(loan.Key, Number, form.Text("reason"), new(form.Id("paymentKey"))), visit.Proposed),
        "guarantorTransfer" => TransferAsync(),
        "guarantorRefund" => DoAsync(new AddReturn(loan.Key, PaymentDirection.Refund, Amount,
            Guarantee: Number, IsTransfer: form["isTransfer"] == "yes"),
            visit.Proposed),
        _ => null,
    };

    private Words T => visit.Words;

    private int Number =>
        int.TryParse(form.Key, CultureInfo.InvariantCulture, out var number) ? number : throw form.Unknown;

    private Money Amount => form.Amount("amount", loan.ContractAmount.Currency);

    private Task ProposeGuarantorAsync(int? replaces) => DoAsync(
        new ProposeGuarantor(loan.Key, form.Text("phone"), Amount, form.Text("reason"), replaces), visit.Proposed);

    private Task ProposeItemAsync(int? replaces) => DoAsync(
        new ProposeCollateral(loan.Key, form.Choice<CollateralKind>("kind"), form.Text("identifier"),
            form.Amount("value", loan.ContractAmount.Currency), form.Day("valuedOn"), form.Percent("cover"),
            form.Text("reason"), replaces, form["isAnotherItem"] == "yes"),
        visit.Proposed);

    private async Task HandBackAsync()
    {
        var after = await visit.DoAsync(new HandBackCollateral(loan.Key, Number));
        visit.Done(said: new LoanItem(loan.Key, Number).In(after)?.Status == CollateralStatus.ToHandBack
            ? T["A repayment can still bounce. Keep the item until this is approved in the inbox."]
            : T["It no longer secures this loan."]);
    }

    private async Task TransferAsync()
    {
        var entry = new AddRepayment(
            loan.Key, Amount, form.Choice<PaymentRail>("rail"), form.Text("proof"), form.Day("valueDate"),
            form["isSeparate"] == "yes", ReusesReference: Parts.ReuseTick.IsSet(form), Guarantee: Number,
            BankAccount: Parts.BankAccountChoice.In(form));
        var unusual = await visit.AskAsync(new CheckRepayment(loan.Key, Amount, entry.Proof, entry.ValueDate, Number));
        Office.Lending.PaymentForms.RequireTick(T, form, Amount, unusual);
        var payment = await visit.DoAsync(entry with { IsUnusual = unusual is not null });
        visit.Done(said: payment.Status == PaymentStatus.Confirmed
            ? T["The guarantor's payment of {0} is posted.", Amount]
            : visit.Proposed);
    }

    private async Task DoAsync<TAnswer>(Command<TAnswer> command, string said)
    {
        await visit.DoAsync(command);
        visit.Done(said: said);
    }
}
